var Il,Me,Vi,Ef,On,Ii,Ui,Gi,Ys,Dl,ul,Ji,er,Zs,Xs,Cf,Fl={},Hl=[],Pf=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Wl=Array.isArray;function vn(e,t){for(var n in t)e[n]=t[n];return e}
function tr(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function nr(e,t,n){var o,l,s,r={};for(s in t)s=="key"?o=t[s]:s=="ref"?l=t[s]:r[s]=t[s];if(arguments.length>2&&(r.children=arguments.length>3?
Il.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(s in e.defaultProps)r[s]===void 0&&(r[s]=e.defaultProps[s]);return Rl(e,r,o,l,null)}function Rl(e,t,n,o,l){var s={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:l??++Vi,__i:-1,__u:0};return l==null&&Me.vnode!=null&&Me.vnode(s),s}function zl(e){return e.children}function ql(e,t){this.props=e,this.context=t}function Zn(e,t){if(t==null)return e.__?Zn(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?Zn(e):null}function Af(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],l=[],s=vn({},t);s.__v=t.__v+1,Me.vnode&&Me.vnode(s),or(e.__P,s,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??Zn(t),!!(32&t.__u),l),s.__v=t.__v,s.__.__k[s.__i]=s,Xi(o,s,l),t.__e=t.__=null,s.__e!=n&&Qi(s)}}function Qi(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Qi(e)}function Wi(e){(!e.__d&&(e.__d=!0)&&On.push(e)&&!jl.__r++||Ii!=Me.debounceRendering)&&((Ii=Me.debounceRendering)||Ui)(jl)}function jl(){
try{for(var e,t=1;On.length;)On.length>t&&On.sort(Gi),e=On.shift(),t=On.length,Af(e)}finally{On.length=jl.__r=0}}function Ki(e,t,n,o,l,s,r,c,a,u,$){var g,p,_,k,S,P,A=o&&o.__k||Hl,y=t.length;for(a=Nf(n,
t,A,a,y),g=0;g<y;g++)(_=n.__k[g])!=null&&(p=_.__i!=-1&&A[_.__i]||Fl,_.__i=g,P=or(e,_,p,l,s,r,c,a,u,$),k=_.__e,_.ref&&p.ref!=_.ref&&(p.ref&&lr(p.ref,null,_),$.push(_.ref,_.__c||k,_)),S==null&&k!=null&&
(S=k),4&_.__u?(a=Yi(_,a,e),p.__e&&(p.__e=null)):typeof _.type=="function"&&P!==void 0?a=P:k&&(a=k.nextSibling),_.__u&=-7);return n.__e=S,a}function Nf(e,t,n,o,l){var s,r,c,a,u,$=n.length,g=$,p=0;for(e.
__k=new Array(l),s=0;s<l;s++)(r=t[s])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[s]=Rl(null,r,null,null,
null):Wl(r)?r=e.__k[s]=Rl(zl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[s]=Rl(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[s]=r,a=s+p,r.__=e,r.__b=e.__b+1,c=null,(u=r.__i=
Lf(r,n,a,g))!=-1&&(g--,(c=n[u])&&(c.__u|=2)),c==null||c.__v==null?(u==-1&&(l>$?p--:l<$&&p++),typeof r.type!="function"&&(r.__u|=4)):u!=a&&(u==a-1?p--:u==a+1?p++:(u>a?p--:p++,r.__u|=4))):e.__k[s]=null;
if(g)for(s=0;s<$;s++)(c=n[s])!=null&&(2&c.__u)==0&&(c.__e==o&&(o=Zn(c)),ta(c,c));return o}function Yi(e,t,n){var o,l;if(typeof e.type=="function"){for(o=e.__k,l=0;o&&l<o.length;l++)o[l]&&(o[l].__=e,t=
Yi(o[l],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=Zn(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Lf(e,t,n,o){var l,s,r,c=e.key,a=e.type,u=t[n],$=u!=null&&(2&u.__u)==0;if(u===null&&c==null||$&&c==u.key&&a==u.type)return n;if(o>($?1:0)){for(l=n-1,s=n+1;l>=0||s<t.length;)if((u=t[r=l>=0?l--:
s++])!=null&&(2&u.__u)==0&&c==u.key&&a==u.type)return r}return-1}function zi(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Pf.test(t)?n:n+"px"}function Ol(e,t,n,o,l){var s,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||zi(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||zi(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")s=t!=(t=t.replace(Ji,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+s]=n,n?o?n[ul]=o[ul]:(n[ul]=er,e.addEventListener(t,s?Xs:
Zs,s)):e.removeEventListener(t,s?Xs:Zs,s);else{if(l=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Bi(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Dl]==null)t[Dl]=er++;else if(t[Dl]<n[ul])return;return n(Me.event?Me.event(t):t)}}}function or(e,t,n,o,l,s,r,c,a,u){
var $,g,p,_,k,S,P,A,y,R,M,N,C,Y,G,ee,B=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(a=!!(32&n.__u),s=[c=t.__e=n.__e]),($=Me.__b)&&$(t);e:if(typeof B=="function"){g=r.length;try{if(y=t.props,
R=B.prototype&&B.prototype.render,M=($=B.contextType)&&o[$.__c],N=$?M?M.props.value:$.__:o,n.__c?A=(p=t.__c=n.__c).__=p.__E:(R?t.__c=p=new B(y,N):(t.__c=p=new ql(y,N),p.constructor=B,p.render=Df),M&&M.
sub(p),p.state||(p.state={}),p.__n=o,_=p.__d=!0,p.__h=[],p._sb=[]),R&&p.__s==null&&(p.__s=p.state),R&&B.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=vn({},p.__s)),vn(p.__s,B.getDerivedStateFromProps(
y,p.__s))),k=p.props,S=p.state,p.__v=t,_)R&&B.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),R&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(R&&
B.getDerivedStateFromProps==null&&y!==k&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(y,N),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(y,p.__s,N)===!1){
t.__v!=n.__v&&(p.props=y,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),Hl.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&r.push(p),c=Zn(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(y,p.__s,N),R&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(k,S,P)})}if(p.context=N,p.props=y,p.__P=e,p.__e=!1,C=Me.__r,Y=0,R)p.state=p.__s,p.__d=!1,
C&&C(t),$=p.render(p.props,p.state,p.context),Hl.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,C&&C(t),$=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++Y<25);p.state=p.__s,p.getChildContext!=
null&&(o=vn(vn({},o),p.getChildContext())),R&&!_&&p.getSnapshotBeforeUpdate!=null&&(P=p.getSnapshotBeforeUpdate(k,S)),G=$!=null&&$.type===zl&&$.key==null?ea($.props.children):$,c=Ki(e,Wl(G)?G:[G],t,n,
o,l,s,r,c,a,u),p.base=t.__e,t.__u&=-161,p.__h.length&&r.push(p),A&&(p.__E=p.__=null)}catch(E){if(r.length=g,t.__v=null,a||s!=null){if(E.then){for(t.__u|=a?160:128;c&&c.nodeType==8&&c.nextSibling;)c=c.
nextSibling;s!=null&&(s[s.indexOf(c)]=null),t.__e=c}else if(s!=null)for(ee=s.length;ee--;)tr(s[ee])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||Zi(t),Me.__e(E,t,n)}}else s==null&&t.__v==n.
__v?(t.__k=n.__k,t.__e=n.__e):c=t.__e=Of(n.__e,t,n,o,l,s,r,a,u);return($=Me.diffed)&&$(t),128&t.__u?void 0:c}function Zi(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Zi))}function Xi(e,t,n){for(var o=0;o<
n.length;o++)lr(n[o],n[++o],n[++o]);Me.__c&&Me.__c(t,e),e.some(function(l){try{e=l.__h,l.__h=[],e.some(function(s){s.call(l)})}catch(s){Me.__e(s,l.__v)}})}function ea(e){return typeof e!="object"||e==
null||e.__b>0?e:Wl(e)?e.map(ea):e.constructor!==void 0?null:vn({},e)}function Of(e,t,n,o,l,s,r,c,a){var u,$,g,p,_,k,S,P=n.props||Fl,A=t.props,y=t.type;if(y=="svg"?l="http://www.w3.org/2000/svg":y=="ma\
th"?l="http://www.w3.org/1998/Math/MathML":l||(l="http://www.w3.org/1999/xhtml"),s!=null){for(u=0;u<s.length;u++)if((_=s[u])&&"setAttribute"in _==!!y&&(y?_.localName==y:_.nodeType==3)){e=_,s[u]=null;break}}
if(e==null){if(y==null)return document.createTextNode(A);e=document.createElementNS(l,y,A.is&&A),c&&(Me.__m&&Me.__m(t,s),c=!1),s=null}if(y==null)P===A||c&&e.data==A||(e.data=A);else{if(s=y=="textarea"&&
A.defaultValue!=null?null:s&&Il.call(e.childNodes),!c&&s!=null)for(P={},u=0;u<e.attributes.length;u++)P[(_=e.attributes[u]).name]=_.value;for(u in P)_=P[u],u=="dangerouslySetInnerHTML"?g=_:u=="childre\
n"||u in A||u=="value"&&"defaultValue"in A||u=="checked"&&"defaultChecked"in A||Ol(e,u,null,_,l);for(u in A)_=A[u],u=="children"?p=_:u=="dangerouslySetInnerHTML"?$=_:u=="value"?k=_:u=="checked"?S=_:c&&
typeof _!="function"||P[u]===_||Ol(e,u,_,P[u],l);if($)c||g&&($.__html==g.__html||$.__html==e.innerHTML)||(e.innerHTML=$.__html),t.__k=[];else if(g&&(e.innerHTML=""),Ki(t.type=="template"?e.content:e,Wl(
p)?p:[p],t,n,o,y=="foreignObject"?"http://www.w3.org/1999/xhtml":l,s,r,s?s[0]:n.__k&&Zn(n,0),c,a),s!=null)for(u=s.length;u--;)tr(s[u]);c&&y!="textarea"||(u="value",y=="progress"&&k==null?e.removeAttribute(
"value"):k!=null&&(k!==e[u]||y=="progress"&&!k||y=="option"&&k!=P[u])&&Ol(e,u,k,P[u],l),u="checked",S!=null&&S!=e[u]&&Ol(e,u,S,P[u],l))}return e}function lr(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(l){Me.__e(l,n)}}function ta(e,t,n){var o,l;if(Me.unmount&&Me.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||lr(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(s){Me.__e(s,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&ta(o[l],t,n||typeof e.type!="function");n||
tr(e.__e),e.__c=e.__=e.__e=void 0}function Df(e,t,n){return this.constructor(e,n)}function na(e,t,n){var o,l,s,r;t==document&&(t=document.documentElement),Me.__&&Me.__(e,t),l=(o=typeof n=="function")?
null:n&&n.__k||t.__k,s=[],r=[],or(t,e=(!o&&n||t).__k=nr(zl,null,[e]),l||Fl,Fl,t.namespaceURI,!o&&n?[n]:l?null:t.firstChild?Il.call(t.childNodes):null,s,!o&&n?n:l?l.__e:t.firstChild,o,r),Xi(s,e,r),e.props.
children=null}Il=Hl.slice,Me={__e:function(e,t,n,o){for(var l,s,r;t=t.__;)if((l=t.__c)&&!l.__)try{if((s=l.constructor)&&s.getDerivedStateFromError!=null&&(l.setState(s.getDerivedStateFromError(e)),r=l.__d),l.componentDidCatch!=
null&&(l.componentDidCatch(e,o||{}),r=l.__d),r)return l.__E=l}catch(c){e=c}throw e}},Vi=0,Ef=function(e){return e!=null&&e.constructor===void 0},ql.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=vn({},this.state),typeof e=="function"&&(e=e(vn({},n),this.props)),e&&vn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Wi(this))},ql.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Wi(this))},ql.prototype.render=zl,On=[],Ui=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Gi=function(e,t){return e.__v.
__b-t.__v.__b},jl.__r=0,Ys=Math.random().toString(8),Dl="__d"+Ys,ul="__a"+Ys,Ji=/(PointerCapture)$|Capture$/i,er=0,Zs=Bi(!1),Xs=Bi(!0),Cf=0;var Xn,qe,sr,oa,Vl=0,fa=[],Ve=Me,la=Ve.__b,sa=Ve.__r,ra=Ve.diffed,ia=Ve.__c,aa=Ve.unmount,ca=Ve.__;function fl(e,t){Ve.__h&&Ve.__h(qe,e,Vl||t),Vl=0;var n=qe.__H||(qe.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function ne(e){return Vl=1,Rf(pa,e)}function Rf(e,t,n){var o=fl(Xn++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):pa(void 0,t),function(c){var a=o.__N?o.__N[0]:o.__[0],u=o.t(a,c);a!==
u&&(o.__N=[u,o.__[1]],o.__c.setState({}))}],o.__c=qe,!qe.__f)){var l=function(c,a,u){if(!o.__c.__H)return!0;var $=!1,g=o.__c.props!==c;if(o.__c.__H.__.some(function(_){if(_.__N){$=!0;var k=_.__[0];_.__=
_.__N,_.__N=void 0,k!==_.__[0]&&(g=!0)}}),s){var p=s.call(this,c,a,u);return $?p||g:p}return!$||g};qe.__f=!0;var s=qe.shouldComponentUpdate,r=qe.componentWillUpdate;qe.componentWillUpdate=function(c,a,u){
if(this.__e){var $=s;s=void 0,l(c,a,u),s=$}r&&r.call(this,c,a,u)},qe.shouldComponentUpdate=l}return o.__N||o.__}function Pt(e,t){var n=fl(Xn++,3);!Ve.__s&&ir(n.__H,t)&&(n.__=e,n.u=t,qe.__H.__h.push(n))}
function Be(e,t){var n=fl(Xn++,4);!Ve.__s&&ir(n.__H,t)&&(n.__=e,n.u=t,qe.__h.push(n))}function Pe(e){return Vl=5,Ft(function(){return{current:e}},[])}function Ft(e,t){var n=fl(Xn++,7);return ir(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function da(e){var t=fl(Xn++,10),n=ne();return t.__=e,qe.componentDidCatch||(qe.componentDidCatch=function(o,l){t.__&&t.__(o,l),n[1](o)}),[n[0],function(){n[1](void 0)}]}function qf(){for(var e;e=fa.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Bl),t.__h.some(rr),t.__h=[]}catch(n){t.__h=[],Ve.__e(n,e.__v)}}}Ve.__b=function(e){qe=null,la&&la(e)},Ve.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),ca&&ca(e,t)},Ve.__r=function(e){sa&&sa(e),Xn=0;var t=(qe=e.__c).__H;t&&(sr===qe?(t.__h=[],qe.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(Bl),t.__h.some(rr),t.__h=[],Xn=0)),sr=qe},Ve.diffed=function(e){ra&&ra(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(fa.push(t)!==1&&oa===Ve.requestAnimationFrame||((oa=Ve.requestAnimationFrame)||
Ff)(qf)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),sr=qe=null},Ve.__c=function(e,t){t.some(function(n){try{n.__h.some(Bl),n.__h=n.__h.filter(function(o){return!o.__||rr(o)})}catch(o){t.
some(function(l){l.__h&&(l.__h=[])}),t=[],Ve.__e(o,n.__v)}}),ia&&ia(e,t)},Ve.unmount=function(e){aa&&aa(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{Bl(o)}catch(l){t=l}}),n.__H=void 0,t&&
Ve.__e(t,n.__v))};var ua=typeof requestAnimationFrame=="function";function Ff(e){var t,n=function(){clearTimeout(o),ua&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);ua&&(t=requestAnimationFrame(
n))}function Bl(e){var t=qe,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),qe=t}function rr(e){var t=qe;e.__c=e.__(),qe=t}function ir(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function pa(e,t){return typeof t=="function"?t(e):t}var ma=new URL("../../api/v1/",import.meta.url),ar=`pogod ${ma.pathname}`,Hf=1e4,to=new EventTarget,Ae={name:"",role:"",session:!1,tokens:!1},eo=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function pt(e){return e instanceof eo?e:new eo(0,String(e))}function Gl(){return Ae.role==="read"||St()}function St(){return Ae.role==="operate"||Ae.role==="admin"}function Ne(e,t){
let o=Object.entries(t).filter(([,l])=>l!==void 0&&l!=="").map(([l,s])=>`${l}=${encodeURIComponent(String(s))}`).join("&");return o?`${e}?${o}`:e}function Je(...e){return e.map(encodeURIComponent).join(
"/")}function Dn(e,t){let n=AbortSignal.timeout(Hf);return cr("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function gt(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await cr(e,t,o)}catch(l){
if(pt(l).status!==419)throw l;return await dr(),cr(e,t,o)}}function Jl(){to.dispatchEvent(new Event("change"))}async function cr(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new eo(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),l=ur();l&&o.set("Authorization",`Bearer ${l}`),e!=="GET"&&(o.set("Content-Type","application/json"),Ae.csrf_token&&o.
set("X-CSRF-TOKEN",Ae.csrf_token));let s;try{s=await fetch(new URL(t,ma),{...n,method:e,headers:o})}catch{let a=e==="GET"?"":" The change may have been made: look before you try again.";throw new eo(0,
`The node does not answer.${a}`)}let r=await s.json().catch(()=>{});if(s.ok&&(r!==void 0||s.status===204))return r;[401,403].includes(s.status)&&t!=="session"&&to.dispatchEvent(new Event("refused"));let c=r?.
detail??r?.message??`The answer (${s.status}) is not one of pogod's.`;throw new eo(s.status,c,r?.count)}var Ul="";function ur(){try{return localStorage.getItem(ar)??Ul}catch{return Ul}}function fr(e){
Ul="";try{e?localStorage.setItem(ar,e):localStorage.removeItem(ar)}catch{Ul=e}}async function dr(){let e=ur();try{Ae=await Dn("session")}catch(t){if(pt(t).status!==401||!e)throw t;ur()===e&&fr(""),Ae=
await Dn("session")}return Ae}async function ha(e){let t=await gt("POST","session",e);fr(t.secret)}async function $a(){try{await gt("DELETE","session")}finally{fr("")}}function D(e,t={}){return Ne(`#/${e}`,t)}function At({queue:e,id:t}){return D("job",{queue:e,id:t})}function pr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function Ie(e){let{view:t,params:n}=pr();return D(t,{...n,...e})}function Ql(e){location.hash=e}function no(e){location.replace(e)}function ga(){let[e,t]=ne(pr);return Pt(
()=>{let n=()=>t(pr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function dl(e){let t;return()=>t??=e()}var jf=dl(()=>new Intl.NumberFormat("en")),If=dl(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Wf=dl(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit"})),zf=dl(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Bf=dl(()=>new Intl.DateTimeFormat(
"en-GB",{weekday:"short",day:"numeric"})),Fe="\u2013",z=e=>jf().format(e),oo=e=>If().format(e);function _t(e){return e===null?Fe:e>0&&e<.01?"<0.01":e>=100?z(Math.round(e)):String(Number(e.toFixed(e>=10?
1:2)))}function ie(e,t,n=`${t}s`){return`${z(e)} ${e===1?t:n}`}function ln(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${_t(e/1024**t)} ${["B","KiB","MiB","GiB","TiB"][t]}`}function hr(e){
return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Ue(e){return e===null?Fe:e<.001?"<1 ms":e<.9995?`${_t(Math.round(e*1e4)/10)} ms`:e<59.95?`${_t(Math.round(e*10)/10)} s`:Rn(Math.round(e))}
function Rn(e){let t=Math.max(Math.floor(e),0),n=(o,l,s,r)=>{let c=Math.floor(t%o/s);return`${Math.floor(t/o)} ${l}${c&&t<10*o?` ${c} ${r}`:""}`};return t<60?`${t} s`:t<3600?n(60,"min",1,"s"):t<86400?
n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var mr=0;function _a(e){let t=Date.parse(e)-Date.now();Math.abs(t-mr)>3e3&&(mr=t)}var lo=()=>(Date.now()+mr)/1e3,mt=e=>Date.parse(e)/1e3,Ht=e=>Rn(lo()-mt(e));
function Kl(e){let t=lo()-mt(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Rn(t).split(" ",2).join(" ")} ago`:`in ${Rn(t>-60?-t:Math.floor(-t/60)*60)}`}var jt=e=>Wf().format(e*1e3),pl=e=>zf().format(
e*1e3),ba=e=>Bf().format(e*1e3);function we(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function qn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:\d+$)/," in ")}function wa(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:{output:e.
slice(0,t),reason:e.slice(t)}}var so={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var He=2e3,Ze=5e3,at=15e3;function $r(e,t){let n=new AbortController,o=0;async function l(c){clearTimeout(o),n.abort();let{signal:a}=n=new AbortController;(c||!document.hidden)&&await e(a,c),a.aborted||
(o=setTimeout(l,t,!1))}let s=()=>l(!0),r=()=>document.hidden||l(!1);return to.addEventListener("change",s),document.addEventListener("visibilitychange",r),l(!0),()=>{clearTimeout(o),n.abort(),to.removeEventListener(
"change",s),document.removeEventListener("visibilitychange",r)}}var Vf=0;function gr(e){Be(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Vf+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function K(e,t){let[n,o]=ne({});return gr(e!==""&&n.path!==e),Be(()=>{if(e)return $r(async l=>{try{let s=await Dn(e,l);l.aborted||o({path:e,data:s})}catch(s){if(l.aborted)return;
let r=pt(s);o(c=>({path:e,data:c.path===e?c.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function ya(){let[,e]=ne(0);Be(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Yl(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var ka=function(e,t,n,o){var l;t[0]=0;for(var s=1;s<t.length;s++){var r=t[s++],c=t[s]?(t[0]|=r?1:2,n[t[s++]]):t[++s];r===3?o[0]=c:r===4?o[1]=Object.assign(o[1]||{},c):r===5?(o[1]=o[1]||{})[t[++s]]=c:r===
6?o[1][t[++s]]+=c+"":r?(l=e.apply(c,ka(e,c,n,["",null])),o.push(l),c[0]?t[0]|=2:(t[s-2]=0,t[s]=l)):o.push(c)}return o},va=new Map;function xa(e){var t=va.get(this);return t||(t=new Map,va.set(this,t)),
(t=ka(this,t.get(e)||(t.set(e,t=(function(n){for(var o,l,s=1,r="",c="",a=[0],u=function(p){s===1&&(p||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?a.push(0,p,r):s===3&&(p||r)?(a.push(3,p,r),s=2):s===2&&r===
"..."&&p?a.push(4,p,0):s===2&&r&&!p?a.push(5,0,!0,r):s>=5&&((r||!p&&s===5)&&(a.push(s,0,r,l),s=6),p&&(a.push(s,p,0,l),s=6)),r=""},$=0;$<n.length;$++){$&&(s===1&&u(),u($));for(var g=0;g<n[$].length;g++)
o=n[$][g],s===1?o==="<"?(u(),a=[a],s=3):r+=o:s===4?r==="--"&&o===">"?(s=1,r=""):r=o+r[0]:c?o===c?c="":r+=o:o==='"'||o==="'"?c=o:o===">"?(u(),s=1):s&&(o==="="?(s=5,l=r,r=""):o==="/"&&(s<5||n[$][g+1]===
">")?(u(),s===3&&(a=a[0]),s=a,(a=a[0]).push(2,0,s),s=0):o===" "||o==="	"||o===`
`||o==="\r"?(u(),s=2):r+=o),s===3&&r==="!--"&&(s=4,a=a[0])}return u(),a})(e)),t),arguments,[])).length>1?t:t[0]}var f=xa.bind(nr);var Uf={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l\
6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M\
1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 010 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9\
h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",
calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8\
 9.5l5-5M8 13l5.8-5.8"};function Nt({name:e}){return f`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Uf[e]} /></svg>`}var _r=()=>{},Sa=()=>{};function br(e){Sa({content:e})}function Ma(){let[e,t]=ne(void 0),[n,o]=ne(void 0),l=Pe(null);[_r,Sa]=[t,o],Pt(()=>{let c=e&&!e.bad?setTimeout(t,8e3,void 0):0;return()=>clearTimeout(
c)},[e]);let s=()=>l.current?.close();return Be(()=>(n&&l.current?.showModal(),addEventListener("hashchange",s),()=>removeEventListener("hashchange",s)),[n]),f`<dialog ref=${l} aria-labelledby="question" onClose=${()=>l.
current?.open||o(void 0)}>${n?.content(s)}</dialog>
		<div class="messages" role="status">
			${e&&f`<div class="message ${e.bad?"bad":""}">
				<${Nt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&f`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Nt} name="close" />
				</button>
			</div>`}
		</div>`}function sn({verb:e,of:t,act:n,ask:o,style:l,children:s}){let[r,c]=ne(!1);if(!St())return null;async function a(){if(!r){c(!0);try{_r(await n())}catch($){_r({text:we(pt($).message),bad:!0})}
c(!1),Jl()}}let u=$=>f`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${$}>Keep it</button>
			<button class="danger" onClick=${()=>($(),a())}>${e}</button>
		</div>`;return f`<button class=${l} aria-label=${t&&`${e} ${t}`} title=${s?e:void 0}
			aria-disabled=${r} onClick=${o?()=>br(u):a}>
		${s??e}
	</button>`}function ml({kind:e,name:t,paused:n,style:o}){return f`<${sn} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await gt("POST",Je(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function de({title:e,above:t,badge:n,children:o}){return Pt(()=>{document.title=`${e} \xB7 ${Ae.application?.name??"pogod"}`},[e]),f`<header class="heading">
		<div class="title">
			${t&&f`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function X({title:e,aside:t,children:n}){return f`<section class="card">
		${e&&f`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function ye({label:e,value:t,note:n,href:o,tone:l}){return f`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${l??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ct({tone:e="calm",children:t}){return f`<span class="badge ${e}">${t}</span>`}function ae({title:e,children:t}){return f`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function ve({
tone:e,children:t}){return f`<div class="callout ${e}"><${Nt} name=${e} /><div>${t}</div></div>`}function ce({of:e}){return e.problem?f`<${ve} tone="bad">${we(e.problem.message)}<//>`:f`<div class="loading"></div>`}
function ht({at:e}){return e?f`<time datetime=${e} title=${jt(mt(e))}>${Kl(e)}</time>`:Fe}function rn({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return f`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Ta({tags:e}){return e.map(t=>f`<a class="tag" href=${D("jobs",{tag:t})}>${t}</a>`)}function Oo({n:e,href:t,label:n,tone:o}){return e===0?f`<span class="faint">0</span>`:
f`<a class="count ${o??""}" href=${t} aria-label="${z(e)} ${n}">${z(e)}</a>`}function kn({rows:e}){let t=e.filter(([,n])=>n||n===0);return f`<dl class="facts">${t.map(([n,o])=>f`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Zl({label:e,children:t}){return f`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Do({label:e,options:t,param:n,value:o}){return f`<div class="choice" role="group" aria-label=${e}>
		${t.map(([l,s])=>f`
			<a href=${Ie({[n]:l,from:""})} aria-current=${l===o}>${s}</a>
		`)}
	</div>`}function Kt({label:e,param:t="match",value:n=""}){let[o,l]=ne(n),s=Pe(0);Pt(()=>l(c=>c.trim()===n?c:n),[n]),Pt(()=>()=>clearTimeout(s.current),[]);function r({currentTarget:{value:c}}){l(c),clearTimeout(
s.current),s.current=setTimeout(()=>no(Ie({[t]:c.trim(),from:""})),150)}return f`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${r} />`}function Xl(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}var yr=new URL("icon.svg",import.meta.url).href;function Ea({entry:e,overview:t,away:n,onSignOut:o}){let l=Pe(null);Be(()=>{let $=l.current?.querySelector("[aria-current]");l.current?.scrollTo(($?.offsetLeft??
0)-100,0)},[e]);let s=[["","Overview"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedules","Schedules",t?.schedules.failing_total,"failing"],
["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=Ae,c=s.filter(([$])=>$!=="batches"||Ae.batches),a=Ae.name==="anyone"?
t?.node.mode:Ae.name,u=()=>$a().then(o,o);return f`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${D("")}>
			<img src=${yr} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${l}>
			${c.map(([$,g,p,_])=>f`<li>
				<a href=${D($)} aria-current=${$===e?"page":void 0}>
					<${Nt} name=${$||"overview"} />
					${g}
					${!!p&&f`<span class="wrong">${oo(p)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&f`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${a}${Ae.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&f`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${Ae.session&&f`<button class="link" onClick=${u}>Sign out</button>`}
			<${Gf} />
		</div>
	</nav>`}var wr="pogod theme",vr=matchMedia("(prefers-color-scheme: dark)");function Ca(e){document.documentElement.dataset.theme=e??(vr.matches?"dark":"light"),dispatchEvent(new Event("theme"))}function Pa(e){
try{return e(localStorage)??null}catch{return null}}var Aa=()=>Ca(Pa(e=>e.getItem(wr)));vr.addEventListener("change",Aa);Aa();function Gf(){let[,e]=ne(""),t=document.documentElement.dataset.theme==="d\
ark"?"light":"dark";function n(){let o=t==="dark"===vr.matches;Pa(l=>o?l.removeItem(wr):l.setItem(wr,t)),Ca(t),e(t)}return f`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Nt} name="theme" />
	</button>`}function Xe({label:e,columns:t,rows:n,id:o,order:l}){let s=t.filter(g=>g!==!1),r=Pe(null),c=Pe(new Map),a=g=>c.current.get(o(g))??c.current.size,u=Yl(r.current)?[...n].sort((g,p)=>a(g)-a(p)):n;c.current=
new Map(u.map((g,p)=>[o(g),p]));let $=s.map(g=>f`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===l?"descending":void 0}>
			${g.order?f`<a href=${Ie({order:g.order})}>${g.title}</a>`:f`<span>${g.title}</span>`}
		</th>
	`);return f`<table aria-label=${e}>
		<thead>
			<tr>${$}</tr>
		</thead>
		<tbody ref=${r}>
			${u.map(g=>f`<tr key=${o(g)}>
				${s.map(p=>f`<td class=${p.style}>${p.cell(g)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var bt=50;function Ro(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function qo({from:e,total:t}){if(t<=bt&&e===0)return null;let n=Math.min(e+bt,t);return f`<footer>
		<span>${z(Math.min(e+1,n))} to ${z(n)} of ${z(t)}</span>
		<div class="actions">
			${e>0&&f`
				<a class="button" href=${Ie({from:Math.max(e-bt,0)||""})}>Previous</a>
			`}
			${n<t&&f`<a class="button" href=${Ie({from:n})}>Next</a>`}
		</div>
	</footer>`}function Na({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Jf({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let l=async()=>(await gt("POST",Je("batches",e,"cancel")),{text:"Cancelled the batch."}),s=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&f`
		<${sn} verb="Cancel" of="the batch ${t||e}" style="small" act=${l} ask=${s} />
	`}function La({params:e}){let t=K(Ae.batches?Ne("batches",{match:e.match,cursor:e.from}):"",Ze),{batches:n,next_cursor:o}=t.data??{},l=[{title:"Batch",cell:r=>f`<div class="with-badge">
				<a class="row" href=${D("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${ct} tone=${Na(r)[1]}>${Na(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>f`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${z(r.total-r.
pending)} of ${z(r.total)}`},{title:"Failed",style:"number w5",cell:r=>f`<${Oo} n=${r.failed} tone="bad" label="failed"
				href=${D("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>f`<${ht} at=${r.created_at} />`},St()&&{title:"Actions",style:"buttons w7 small",cell:r=>f`<${Jf} batch=${r} />`}];
if(!Ae.batches)return f`<${de} title="Batches" />
			<${X}>
				<${ae} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let s=e.match?"No batch has such a name":"No batches yet";return f`<${de} title="Batches"><${Kt} label="Find a batch" value=${e.match} /><//>
		<${X}>
			${!n&&f`<${ce} of=${t} />`}
			${n?.length===0&&f`<${ae} title=${s}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&f`
				<${Xe} label="Batches" columns=${l} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&f`<footer>
				<span></span>
				<div class="actions">
					${e.from&&f`<a class="button" href=${Ie({from:""})}>Newest</a>`}
					${o&&f`<a class="button" href=${Ie({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Qf=[{title:"Channel",cell:({name:e})=>f`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?f`<span class="faint">${Fe}</span>`:
z(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>z(e)}];function Oa({params:e}){let t=K("apps",Ze),n=t.data?.apps??[],o=n.find(({id:$})=>$===e.app)??n.at(0),l=K(o?Ne(Je("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Ze),{channels:s,total:r=0,unanswered:c=[]}=l.data??{},a=e.match?"No channel has such a name":"No channel has a subscriber",u=o&&f`
		<${X} title=${o.id} aside="${ie(o.connections,"connection")} · ${ie(o.channels,"channel")}">
			${!s&&f`<${ce} of=${l} />`}
			${s?.length===0&&f`<${ae} title=${a}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!s?.length&&f`
				<${Xe} label="Channels" columns=${Qf} rows=${s}
					id=${$=>$.name} />
				${r>s.length&&f`<footer>
					The largest ${s.length} of ${z(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return f`<${de} title="Channels">
			${o&&f`<${Kt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&f`
				<${Do} label="App" param="app" value=${o?.id} options=${n.map(({id:$})=>[$,$])} />
			`}
		<//>
		${!t.data&&f`<${ce} of=${t} />`}
		${t.data&&!o&&f`<${X}>
			<${ae} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${c.length>0&&f`<${ve} tone="warn">
			The sockets of ${c.join(", ")} are not counted.
		<//>`}
		${u}`}var hl=e=>e.name||e.id;function Fo(){let{data:e}=K("nodes",at*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Da(){let e=K("nodes",He),t=e.data?.nodes;return f`<${de} title="Cluster" />
		${t?f`
			<${Kf} nodes=${t} />
			<div class="nodes">${t.map(n=>f`<${Zf} key=${n.id} node=${n} />`)}</div>
		`:f`<${ce} of=${e} />`}`}function Kf({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(hl),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return f`<${ve} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let l=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return f`<${ve} tone="bad">
			<b>${l}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let s=o?`${ie(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return f`<${ve} tone=${n.length?"warn":"good"}>
		<b>${l}</b> ${n.length>0&&"The cluster goes on. "}${s}
	<//>`}var kr=(e,t)=>f`<span class=${e?"bad":""}>${t}</span>`;function Yf(e){return e===null?Fe:kr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Ue(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Zf({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",l=f`<${ct} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,s=t?.storage,r=[["Last heard",!n&&f`<${ht} at=${e.
last_heard_at} />`],["Lag",e.lag?ie(e.lag,"entry","entries"):"none"],["Clock",n&&Yf(e.clock_offset_ms)],["Round trip",n&&!e.self&&Ue(e.round_trip_ms/1e3)],["Free disk",s&&kr(s.low_space,ln(s.disk_free_bytes))],
["Data and log",s&&`${ln(s.file_bytes)} and ${ln(s.log_bytes)}`],["A sync takes",s&&kr(s.slow,s.sync_median_ms?Ue(s.sync_median_ms/1e3):Fe)],["Sockets",t?.hub&&z(t.hub.connections)],["Up for",t&&Ht(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",f`<code>${e.id}</code>`]];return f`<${X} title=${f`${hl(e)} ${l}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(c=>f`<${ve} tone="warn">${we(c)}<//>`)}
		${n&&e.error&&f`<${ve} tone="warn">${we(e.error)}<//>`}
		<${kn} rows=${r} />
	<//>`}function Ra(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new xr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var Xf=new TextDecoder(
"utf-8",{ignoreBOM:!0}),xr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#s(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([l],s)=>l===String(s))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#l("{");let o=[];for(;o.length<n;){let l=this.value(t+1).text;o.push(
[l.startsWith("\0")?l.slice(l.lastIndexOf("\0")+1):l,this.value(t+1)])}return this.#l("}"),o}#n(t,n){let o=this.#i();this.#l(t);let l=this.#s(o);return this.#l(n),l}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#s(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#l(t){if(this.#s(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#s(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Xf.decode(this.#t.subarray(this.#e,this.#e+=t))}};var qa="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",ed=new RegExp(qa,
"i"),td=new RegExp(`(?:${qa})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),ts="\u2022\u2022\u2022\u2022\u2022\u2022",Mr=e=>ed.test(e);function ns(e){
let t=td.exec(e);return t?e.slice(0,t.index+t[0].length)+ts:e}function os(e){return nd(e)??Ra(e)??{kind:"string",text:e}}function $l(e){return e.kind==="string"?os(e.text):e}function nd(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,l){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:l?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function es(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Ho({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var od=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$");function Fa(e){
let t=os(e);if(!t.members)return ns(t.text.slice(0,400)).slice(0,200);let n=es(es(t,"data"),"command"),l=(n?($l(n).members??[]).filter(([s])=>!od.test(s)):t.members).filter(([,s])=>s.text!=="null");return Ha(
l,0).slice(0,200)}function Ha(e,t){return e.slice(0,8).map(([o,l])=>Mr(o)?`${o}: ${ts}`:/^\d+$/.test(o)?Sr($l(l),t):`${o}: ${Sr($l(l),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Sr(e,t){let n=r=>r.
slice(r.lastIndexOf("\\")+1);if(!e.members)return ns(e.text.slice(0,400)).slice(0,80);let[o,l]=[es(e,"class"),es(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&l)return`${n(o.text)} ${Sr(l,t)}`;
if(e.text)return n(e.text);let s=t<2?Ha(e.members,t+1):"\u2026";return e.kind==="list"?`[${s}]`:`{${s}}`}var ja=100,ld=600;function Tr({value:e,depth:t=0}){let[n,o]=ne(ja),{members:l}=e;if(!l)return f`<${Ia} value=${e} />`;let s=t<4&&l.length<=24,r=()=>o(n+10*ja);return f`<ul>
		${l.slice(0,n).map(([c,a])=>f`
			<${sd} name=${c} value=${a} depth=${t} open=${s} />
		`)}
		${l.length>n&&f`<li>
			<button class="link" onClick=${r}>${z(l.length-n)} more</button>
		</li>`}
		${l.length===0&&f`<li class="muted">empty</li>`}
	</ul>`}function sd({name:e,value:t,depth:n,open:o}){let l=Ft(()=>$l(t),[t]),[s,r]=ne(o&&(n<2||(l.members?.length??0)<=8)),[c,a]=ne(!1),u=f`<bdi class="name">${e}</bdi>`;if(Mr(e)&&!c&&l.text!=="null")
return f`<li>
			${u} ${ts} <button class="link" aria-label="Show ${e}" onClick=${()=>a(!0)}>Show</button>
		</li>`;if(!l.members)return f`<li>${u} <${Ia} value=${l} revealed=${c} /></li>`;let $=ie(l.members.length,l.kind==="list"?"item":"key");return l.members.length===0?f`<li>${u} <span class="muted">${l.
text||"empty"}</span></li>`:f`<li>
		<details open=${s} onToggle=${p=>r(p.currentTarget.open)}>
			<summary>${u} <span class="muted">${l.text||$}</span></summary>
			${s&&f`<${Tr} value=${l} depth=${n+1} />`}
		</details>
	</li>`}function Ia({value:{kind:e,text:t},revealed:n=!1}){let[o,l]=ne(!1),s=t.slice(0,ld),r=o?t:n?s:ns(s);return f`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&f`${" "}<button class="link" onClick=${()=>l(!0)}>Show all</button>`}`}var ls={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ss({job:{id:e,queue:t,state:n,stopping:o},inRow:l,onGone:s}){let r=async()=>{let _=await gt("POST",Je("que\
ues",t,"failed",e,"retry"));return s?.(At(_)),{text:"Retried as a new job.",href:s?void 0:At(_)}},c=async()=>(await gt("POST",Je("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a pr\
ocess is free."}),a=async()=>{let _=await gt("DELETE",Je("queues",t,n==="failed"?"failed":"jobs",e));return _.stopping||s?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},u=l?`jo\
b ${e}`:void 0,$=l?"small":"primary",g=n==="reserved"?"Stop":"Delete",p=n==="reserved"?"It is interrupted, and not tried again.":"This cannot be undone.";return f`${n==="failed"&&f`<${sn} verb="Retry" of=${u} style=${$} act=${r} />`}
		${n==="delayed"&&f`<${sn} verb="Run now" of=${u} style=${$} act=${c} />`}
		${n!=="completed"&&!o&&f`
			<${sn} verb=${g} of=${u} style=${l?"plain":""} act=${a}
					ask=${[`${g} job ${e}?`,p]}>
				${l?f`<${Nt} name="delete" />`:void 0}
			<//>
		`}`}var rd=65536;function Wa({params:{queue:e="",id:t=""}}){let[n,o]=ne(!1),l=K(Je("queues",e,"jobs",t),n?at*4:He),s=Fo(),{data:r,problem:c}=l;if(r&&r.payload.length>rd&&!n&&o(!0),!r||c?.status===404){let _=f`<${X}>
			<${ae} title="This job is no longer here">
				It was deleted, retried as a new job, or completed and not kept.
				See <a href=${D("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return f`<${de} title="Job ${t}" above=${["Jobs",D("jobs")]} />
			${c?.status===404?_:f`<${ce} of=${l} />`}`}let a=D("jobs",{queue:e,state:r.state}),u=[`${so[r.state]} in ${e}`,a],$=f`<${ct} tone=${ls[r.state]}>
		${r.stopping?"Stopping":so[r.state]}
	<//>`,g=location.hash,p=_=>{location.hash===g&&no(_??a)};return f`<${de} title=${r.name||`Job ${t}`} above=${u} badge=${$}>
			<${ss} job=${r} onGone=${p} />
		<//>
		<div class="job">
			<${X} title="Time line"><${fd} job=${r} nameOf=${s} /><//>
			<div class="stack">
				<${X} title="Details"><${id} job=${r} /><//>
				<${ad} job=${r} />
			</div>
		</div>`}function id({job:e}){return f`<${kn} rows=${[["Id",f`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&f`<code>${e.original_id}</code>`],["Name",e.name&&f`<a href=${D("name",{name:e.name})}><${rn} name=${e.
name} /></a>`],["Queue",f`<a href=${D("queue",{name:e.queue})}>${e.queue}</a>`],["Tags",e.tags.length>0&&f`<div class="tags"><${Ta} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Ho(e)?
`${e.attempts} of ${Ho(e)}`:e.attempts],["At most once",e.at_most_once&&"yes"],["Time-out",e.timeout&&Ue(e.timeout)],["Back-off",e.backoff?.map(Ue).join(", ")],["Expires",e.expires_at&&f`<${ht} at=${e.
expires_at} />`],["Unique key",e.unique_key]]} />`}function ad({job:{payload:e,payload_bytes:t}}){let[n,o]=ne(!1),l=Ft(()=>os(e),[e]),s=Ft(()=>new Blob([e]).size,[e]),r=f`${s<t?`the first ${ln(s)} of ${ln(
t)}`:ln(t)}
		<button class="link" onClick=${()=>o(!n)}>${n?"Show as a tree":"Show as text"}</button>`;return f`<${X} title="Payload" aside=${r}>
		${n?f`<${Zl} label="Payload">${e}<//>`:f`<div class="tree"><${Tr} value=${l} /></div>`}
	<//>`}function cd({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?f`by the job <a href=${At(e)}>${n?f`<${rn} name=${n} />`:e.id}</a>`:t==="schedule"?f`by the schedule <a href=${D(
"schedule",{name:n})}>${n}</a>`:f`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var ud=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrup\
ted","warn"]],["stopped",["was stopped","warn"]]]);function fd({job:e,nameOf:t}){let{history:n,state:o}=e,l=n.at(-1),s=(n[0]?.attempt??1)-1,r=!!l?.reason&&e.reason.startsWith(l.reason.slice(0,200)),c=n.
map((a,u)=>{let $=n[u-1]?.ended_at??(s?void 0:e.pushed_at),g=a===l?{...a,reason:r?e.reason:a.reason,output:e.output||a.output}:a;return f`<${dd} key=${u} nameOf=${t} open=${a===l} after=${$}
			attempt=${g} />`});return f`<ol class="timeline">
		<${ro} title="Pushed" at=${e.pushed_at}><p class="muted"><${cd} origin=${e.origin} /></p><//>
		${s>0&&f`<${ro} title="${ie(s,"earlier attempt")}, not kept" />`}
		${c}
		${o==="ready"&&f`<${ro} title="Waits for a free process" tone="accent" />`}
		${o==="delayed"&&f`<${ro} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&f`
			<${ro} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${Ht(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&f`<${ro} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&f`<${rs} text=${e.reason} open />`}
		<//>`}
	</ol>`}function ro({title:e,at:t,tone:n="calm",children:o}){return f`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&f`<span class="muted">${jt(mt(t))} · <${ht} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function dd({attempt:e,after:t,open:n,nameOf:o}){let l=e.outcome==="released"?wa(e.output):void 0,{reason:s,output:r}=l?.reason?l:e,[c,a]=ud.get(l?.reason?"error":e.outcome)??[e.outcome,"calm"],
u=t?mt(e.started_at)-mt(t):0,$=Ue(mt(e.ended_at)-mt(e.started_at));return f`<${ro} title="Attempt ${e.attempt} ${c}" at=${e.started_at} tone=${a}>
		<p class="muted">
			${u>=1&&`began ${Rn(u)} later, `}ran ${$} in ${e.worker} on ${o(e.node)}
		</p>
		<${rs} text=${s} open=${n} />
		<${Er} text=${r} open=${n} />
	<//>`}function rs({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),l=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return f`${n&&f`<p class="why">${n}</p>`}
		${l&&f`<details open=${t}>
			<summary>Stack trace</summary>
			<${Zl} label="Stack trace">${l}<//>
		</details>`}`}function Er({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&f`<details open=${t}>
		<summary>Output</summary>
		<${Zl} label="Output">${n}<//>
	</details>`}function Fn(e){let[t,n]=ne(!1),o=K(e?Ne("jobs/reasons",e):"",t?300:Ze);return Pt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Hn({polled:e,filter:t,most:n=6}){let[o,l]=ne(!1),
{reasons:s=[],complete:r=!0,other:c=0}=e.data??{},a=[{title:"Reason",cell:({key:$,reason:g})=>f`<a class="row two-lines" title=${qn(g)}
					href=${D("jobs",{state:"failed",...t,reason:$})}>
				${qn(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:$=>f`<${ht} at=${$.newest_at} />`},{title:"Jobs",style:"number w6",cell:$=>f`<b class="bad">${z($.count)}</b>`}],u=s.length>n&&f`<button class="link" onClick=${()=>l(
!o)}>
		${o?"Show fewer":`Show all ${ie(s.length,"reason")}`}
	</button>`;return f`<${X} title="Failures by reason" aside=${r?u:"Still counting\u2026"}>
		${!e.data&&f`<${ce} of=${e} />`}
		${e.data&&s.length===0&&r&&f`<${ae} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${s.length>0&&f`
			<${Xe} label="Failures by reason" columns=${a} rows=${o?s:s.slice(0,n)}
				id=${$=>$.key} />
		`}
		${c>0&&f`<footer>And ${ie(c,"job")} with rarer reasons.</footer>`}
	<//>`}var pd={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},za={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},is={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},md={...is,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},hd=new Map([["failed",[pd,is]],["delayed",[za,is]],["ready",[is]],["reserved",[md]]]);function Ba({filter:e,described:t}){return St()?hd.get(e.state)?.map(n=>{let o=()=>br(
l=>f`
			<${gd} deed=${n} filter=${e} described=${t} close=${l} />
		`);return f`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===za?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function $d(e){let[t,n]=ne({phase:"counting",matched:0,until:"",share:0,done:0,skipped:0}),o=Pe(!1);async function l(){let c=t;try{for(let a="",u=0;a!==null&&!o.current;){let $=await Dn(
Ne("jobs/count",{...e,cursor:a}));[a,u]=[$.next_cursor,u+$.scanned],c={...c,matched:c.matched+$.count,until:c.until||($.until??""),share:u/($.total||1)},n({...c,phase:a===null?"asking":"counting"})}}catch(a){
n({...c,phase:"asking",matched:0,problem:pt(a)})}}async function s(c){let a={...t,phase:"acting"},u="";try{for(;u!==null&&!o.current;){n(a);let $=await gt("POST",c.path,{...e,until:a.until,...u&&{cursor:u}});
u=$.next_cursor,a={...a,done:a.done+$.count,skipped:a.skipped+($.skipped??0)}}}catch($){let g=pt($);a={...a,done:a.done+g.count,problem:g}}n({...a,phase:"ended",stopped:u!==null}),Jl()}let r=()=>void(o.
current=!0);return Be(()=>(l(),r),[]),{progress:t,act:s,halt:r}}function gd({deed:e,filter:t,described:n,close:o}){let{progress:l,act:s,halt:r}=$d(t),{phase:c,matched:a,done:u,skipped:$,stopped:g,problem:p}=l,
_=ie(a,"job"),k=c==="asking"&&a>0,S=Pe(null);Be(()=>void(c==="acting"&&S.current?.focus()),[c]);let P={counting:"Counting\u2026",asking:a?`${e.verb} ${_}?`:p?"The jobs could not be counted":"No job ma\
tches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${ie(u,"job")}`}[c],A=$?", or had a unique key that is taken":"",y=u<a?`The other ${ie(a-u,"job")} had changed meanwhile${A}.`:"",R={counting:`${_}\
 so far.`,asking:a?`${e.effect} Jobs that come after this count are left alone.`:"",acting:`${ie(u,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:y}[c];
return f`<h2 id="question" aria-live="polite">${P}</h2>
		<${kn} rows=${n} />
		<p>${R}</p>
		${c==="counting"&&f`<progress aria-label="Counted" value=${l.share}></progress>`}
		${c==="acting"&&f`<progress aria-label=${e.done} value=${(u+$)/a}></progress>`}
		${p&&f`<${ve} tone="bad">${we(p.message)}<//>`}
		<div class="actions">
			<button ref=${S} onClick=${c==="acting"?r:o}>
				${c==="acting"?"Stop here":k||c==="counting"?"Cancel":"Close"}
			</button>
			${k&&f`<button class=${e.danger?"danger":"primary"} onClick=${()=>s(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var _d="uplot",bd="u-hz",wd="u-vt",yd="u-title",vd="u-wrap",kd="u-under",xd="u-over",Sd="u-axis",co="u-off",Md="u-select",Td="u-cursor-x",Ed="u-cursor-y",Cd="u-cursor-pt",Pd="u-legend",Ad="u-live",Nd="\
u-inline",Ld="u-series",Od="u-marker",Va="u-label",Dd="u-value",_l="width",bl="height";var Ua="bottom",jo="left",Cr="right",Ur="#000",Ga=Ur+"0",Pr="mousemove",Ja="mousedown",Ar="mouseup",Qa="mouseenter",Ka="mouseleave",Ya="dblclick",Rd="resize",qd="scroll",Za="change",ds="dppxchange",Gr="\
--",Go=typeof window<"u",Rr=Go?document:null,Wo=Go?window:null,Fd=Go?navigator:null,he,as;function qr(){let e=devicePixelRatio;he!=e&&(he=e,as&&Hr(Za,as,qr),as=matchMedia(`(min-resolution: ${he-.001}d\
ppx) and (max-resolution: ${he+.001}dppx)`),uo(Za,as,qr),Wo.dispatchEvent(new CustomEvent(ds)))}function It(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Fr(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Le(e,t,n){e.style[t]=n+"px"}function an(e,t,n,o){let l=Rr.createElement(e);return t!=null&&It(l,t),n?.insertBefore(l,o),l}function Yt(e,t){return an("div",e,t)}var Xa=new WeakMap;
function _n(e,t,n,o,l){let s="translate("+t+"px,"+n+"px)",r=Xa.get(e);s!=r&&(e.style.transform=s,Xa.set(e,s),t<0||n<0||t>o||n>l?It(e,co):Fr(e,co))}var ec=new WeakMap;function tc(e,t,n){let o=t+n,l=ec.
get(e);o!=l&&(ec.set(e,o),e.style.background=t,e.style.borderColor=n)}var nc=new WeakMap;function oc(e,t,n,o){let l=t+""+n,s=nc.get(e);l!=s&&(nc.set(e,l),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Jr={passive:!0},Hd={...Jr,capture:!0};function uo(e,t,n,o){t.addEventListener(e,n,o?Hd:Jr)}function Hr(e,t,n,o){t.removeEventListener(e,n,
Jr)}Go&&qr();function cn(e,t,n,o){let l;n=n||0,o=o||t.length-1;let s=o<=2147483647;for(;o-n>1;)l=s?n+o>>1:Wt((n+o)/2),t[l]<e?n=l:o=l;return e-t[n]<=t[o]-e?n:o}function Ac(e){return(n,o,l)=>{let s=-1,r=-1;
for(let c=o;c<=l;c++)if(e(n[c])){s=c;break}for(let c=l;c>=o;c--)if(e(n[c])){r=c;break}return[s,r]}}var Nc=e=>e!=null,Lc=e=>e!=null&&e>0,hs=Ac(Nc),jd=Ac(Lc);function Id(e,t,n,o=0,l=!1){let s=l?jd:hs,r=l?
Lc:Nc;[t,n]=s(e,t,n);let c=e[t],a=e[t];if(t>-1)if(o==1)c=e[t],a=e[n];else if(o==-1)c=e[n],a=e[t];else for(let u=t;u<=n;u++){let $=e[u];r($)&&($<c?c=$:$>a&&(a=$))}return[c??ke,a??-ke]}function $s(e,t,n,o){
let l=rc(e),s=rc(t);e==t&&(l==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?xn:Oc,c=l==1?Wt:Zt,a=s==1?Zt:Wt,u=c(r(tt(e))),$=a(r(tt(t))),g=zo(n,u),p=zo(n,$);return n==10&&(u<0&&(g=xe(g,-u)),$<0&&(p=xe(p,-$))),
o||n==2?(e=g*l,t=p*s):(e=Fc(e,g),t=gs(t,p)),[e,t]}function Qr(e,t,n,o){let l=$s(e,t,n,o);return e==0&&(l[0]=0),t==0&&(l[1]=0),l}var Kr=.1,lc={mode:3,pad:Kr},yl={pad:0,soft:null,mode:0},Wd={min:yl,max:yl};
function ps(e,t,n,o){return _s(n)?sc(e,t,n):(yl.pad=n,yl.soft=o?0:null,yl.mode=o?3:0,sc(e,t,Wd))}function pe(e,t){return e??t}function zd(e,t,n){for(t=pe(t,0),n=pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function sc(e,t,n){let o=n.min,l=n.max,s=pe(o.pad,0),r=pe(l.pad,0),c=pe(o.hard,-ke),a=pe(l.hard,ke),u=pe(o.soft,ke),$=pe(l.soft,-ke),g=pe(o.mode,0),p=pe(l.mode,0),_=t-e,k=xn(_),S=Mt(tt(e),
tt(t)),P=xn(S),A=tt(P-k);(_<1e-24||A>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&u!=ke&&(s=0),p==2&&$!=-ke&&(r=0)));let y=_||S||1e3,R=xn(y),M=zo(10,Wt(R)),N=y*(_==0?e==0?.1:1:s),C=xe(Fc(e-N,M/10),24),Y=e>=
u&&(g==1||g==3&&C<=u||g==2&&C>=u)?u:ke,G=Mt(c,C<Y&&e>=Y?Y:un(Y,C)),ee=y*(_==0?t==0?.1:1:r),B=xe(gs(t+ee,M/10),24),E=t<=$&&(p==1||p==3&&B>=$||p==2&&B<=$)?$:-ke,te=un(a,B>E&&t<=E?E:Mt(E,B));return G==te&&
G==0&&(te=100),[G,te]}var Bd=new Intl.NumberFormat(Go?Fd.language:"en-US"),Yr=e=>Bd.format(e),zt=Math,fs=zt.PI,tt=zt.abs,Wt=zt.floor,et=zt.round,Zt=zt.ceil,un=zt.min,Mt=zt.max,zo=zt.pow,rc=zt.sign,xn=zt.
log10,Oc=zt.log2,Vd=(e,t=1)=>zt.sinh(e)*t,Nr=(e,t=1)=>zt.asinh(e/t),ke=1/0;function ic(e){return(xn((e^e>>31)-(e>>31))|0)+1}function jr(e,t,n){return un(Mt(e,t),n)}function Dc(e){return typeof e=="fun\
ction"}function se(e){return Dc(e)?e:()=>e}var Ud=()=>{},Rc=e=>e,qc=(e,t)=>t,Gd=e=>null,ac=e=>!0,cc=(e,t)=>e==t,Jd=/\.\d*?(?=9{6,}|0{6,})/gm,fo=e=>{if(jc(e)||In.has(e))return e;let t=`${e}`,n=t.match(
Jd);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[l,s]=t.split("e");return+`${fo(l)}e${s}`}return xe(e,o)};function io(e,t){return fo(xe(fo(e/t))*t)}function gs(e,t){return fo(Zt(
fo(e/t))*t)}function Fc(e,t){return fo(Wt(fo(e/t))*t)}function xe(e,t=0){if(jc(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return et(o)/n}var In=new Map;function Hc(e){return((""+e).split(".")[1]||
"").length}function kl(e,t,n,o){let l=[],s=o.map(Hc);for(let r=t;r<n;r++){let c=tt(r),a=xe(zo(e,r),c);for(let u=0;u<o.length;u++){let $=e==10?+`${o[u]}e${r}`:o[u]*a,g=(r>=0?0:c)+(r>=s[u]?0:s[u]),p=e==
10?$:xe($,g);l.push(p),In.set(p,g)}}return l}var vl={},Zr=[],Bo=[null,null],jn=Array.isArray,jc=Number.isInteger,Qd=e=>e===void 0;function uc(e){return typeof e=="string"}function _s(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Kd(e){return e!=null&&typeof e=="object"}var Yd=Object.getPrototypeOf(Uint8Array),Ic="__proto__";function Vo(e,t=_s){let n;if(jn(e)){let o=e.
find(l=>l!=null);if(jn(o)||t(o)){n=Array(e.length);for(let l=0;l<e.length;l++)n[l]=Vo(e[l],t)}else n=e.slice()}else if(e instanceof Yd)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Ic&&(n[o]=Vo(e[o],
t))}else n=e;return n}function Qe(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let l in o)l!=Ic&&(_s(e[l])?Qe(e[l],Vo(o[l])):e[l]=Vo(o[l]))}return e}var Zd=0,Xd=1,ep=2;function tp(e,t,n){
for(let o=0,l,s=-1;o<t.length;o++){let r=t[o];if(r>s){for(l=r-1;l>=0&&e[l]==null;)e[l--]=null;for(l=r+1;l<n&&e[l]==null;)e[s=l++]=null}}}function np(e,t){if(sp(e)){let r=e[0].slice();for(let c=1;c<e.length;c++)
r.push(...e[c].slice(1));return rp(r[0])||(r=lp(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let a=e[r][0],u=a.length;for(let $=0;$<u;$++)n.add(a[$])}let o=[Array.from(n).sort((r,c)=>r-c)],l=o[0].length,
s=new Map;for(let r=0;r<l;r++)s.set(o[0][r],r);for(let r=0;r<e.length;r++){let c=e[r],a=c[0];for(let u=1;u<c.length;u++){let $=c[u],g=Array(l).fill(void 0),p=t?t[r][u]:Xd,_=[];for(let k=0;k<$.length;k++){
let S=$[k],P=s.get(a[k]);S===null?p!=Zd&&(g[P]=S,p==ep&&_.push(P)):g[P]=S}tp(g,_,l),o.push(g)}}return o}var op=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function lp(e){let t=e[0],
n=t.length,o=Array(n);for(let s=0;s<o.length;s++)o[s]=s;o.sort((s,r)=>t[s]-t[r]);let l=[];for(let s=0;s<e.length;s++){let r=e[s],c=Array(n);for(let a=0;a<n;a++)c[a]=r[o[a]];l.push(c)}return l}function sp(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let l=e[o][0];if(l.length!=n)return!1;if(l!=t){for(let s=0;s<n;s++)if(l[s]!=t[s])return!1}}return!0}function rp(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,l=n-1;for(;o<=l&&e[o]==null;)o++;for(;l>=o&&e[l]==null;)l--;if(l<=o)return!0;let s=Mt(1,Wt((l-o+1)/t));for(let r=e[o],c=o+s;c<=l;c+=s){let a=e[c];if(a!=null){if(a<=r)return!1;r=a}}return!0}var Wc=[
"January","February","March","April","May","June","July","August","September","October","November","December"],zc=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Bc(e){
return e.slice(0,3)}var ip=zc.map(Bc),ap=Wc.map(Bc),cp={MMMM:Wc,MMM:ap,WWWW:zc,WWW:ip};function gl(e){return(e<10?"0":"")+e}function up(e){return(e<10?"00":e<100?"0":"")+e}var fp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>gl(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>gl(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>gl(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>gl(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>gl(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>up(e.getMilliseconds())};function Xr(e,t){t=t||cp;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
l;for(;l=o.exec(e);)n.push(l[0][0]=="{"?fp[l[1]]:l[0]);return s=>{let r="";for(let c=0;c<n.length;c++)r+=typeof n[c]=="string"?n[c]:n[c](s,t);return r}}var dp=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function pp(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==dp?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var Vc=e=>e%1==0,ms=[1,2,2.5,5],mp=kl(10,-32,0,ms),Uc=kl(10,0,32,ms),hp=Uc.filter(Vc),ao=mp.concat(Uc),ei=`
`,Gc="{YYYY}",fc=ei+Gc,Jc="{M}/{D}",wl=ei+Jc,cs=wl+"/{YY}",Qc="{aa}",$p="{h}:{mm}",Io=$p+Qc,dc=ei+Io,pc=":{ss}",ge=null;function Kc(e){let t=e*1e3,n=t*60,o=n*60,l=o*24,s=l*30,r=l*365,a=(e==1?kl(10,0,3,
ms).filter(Vc):kl(10,-3,0,ms)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,l,l*2,l*3,l*4,l*5,l*6,l*7,l*8,l*9,l*10,l*15,s,s*2,s*3,s*4,s*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
u=[[r,Gc,ge,ge,ge,ge,ge,ge,1],[l*28,"{MMM}",fc,ge,ge,ge,ge,ge,1],[l,Jc,fc,ge,ge,ge,ge,ge,1],[o,"{h}"+Qc,cs,ge,wl,ge,ge,ge,1],[n,Io,cs,ge,wl,ge,ge,ge,1],[t,pc,cs+" "+Io,ge,wl+" "+Io,ge,dc,ge,1],[e,pc+"\
.{fff}",cs+" "+Io,ge,wl+" "+Io,ge,dc,ge,1]];function $(g){return(p,_,k,S,P,A)=>{let y=[],R=P>=r,M=P>=s&&P<r,N=g(k),C=xe(N*e,3),Y=Lr(N.getFullYear(),R?0:N.getMonth(),M||R?1:N.getDate()),G=xe(Y*e,3);if(M||
R){let ee=M?P/s:0,B=R?P/r:0,E=C==G?C:xe(Lr(Y.getFullYear()+B,Y.getMonth()+ee,1)*e,3),te=new Date(et(E/e)),H=te.getFullYear(),J=te.getMonth();for(let V=0;E<=S;V++){let re=Lr(H+B*V,J+ee*V,1),W=re-g(xe(re*
e,3));E=xe((+re+W)*e,3),E<=S&&y.push(E)}}else{let ee=P>=l?l:P,B=Wt(k)-Wt(C),E=G+B+gs(C-G,ee);y.push(E);let te=g(E),H=te.getHours()+te.getMinutes()/n+te.getSeconds()/o,J=P/o,V=p.axes[_]._space,re=A/V;for(;E=
xe(E+P,e==1?0:3),!(E>S);)if(J>1){let W=Wt(xe(H+J,6))%24,ue=g(E).getHours()-W;ue>1&&(ue=-1),E-=ue*o,H=(H+J)%24;let _e=y[y.length-1];xe((E-_e)/P,3)*re>=.7&&y.push(E)}else y.push(E)}return y}}return[a,u,
$]}var[gp,_p,bp]=Kc(1),[wp,yp,vp]=Kc(.001);kl(2,-53,53,[1]);function mc(e,t){return e.map(n=>n.map((o,l)=>l==0||l==8||o==null?o:t(l==1||n[8]==0?o:n[1]+o)))}function hc(e,t){return(n,o,l,s,r)=>{let c=t.
find(k=>r>=k[0])||t[t.length-1],a,u,$,g,p,_;return o.map(k=>{let S=e(k),P=S.getFullYear(),A=S.getMonth(),y=S.getDate(),R=S.getHours(),M=S.getMinutes(),N=S.getSeconds(),C=P!=a&&c[2]||A!=u&&c[3]||y!=$&&
c[4]||R!=g&&c[5]||M!=p&&c[6]||N!=_&&c[7]||c[1];return a=P,u=A,$=y,g=R,p=M,_=N,C(S)})}}function kp(e,t){let n=Xr(t);return(o,l,s,r,c)=>l.map(a=>n(e(a)))}function Lr(e,t,n){return new Date(e,t,n)}function $c(e,t){
return t(e)}var xp="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function gc(e,t){return(n,o,l,s)=>s==null?Gr:t(e(o))}function Sp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function Mp(e,t){return e.series[t].fill(e,t)}var Tp={show:!0,live:!0,isolate:!1,mount:Ud,markers:{show:!0,width:2,stroke:Sp,fill:Mp,dash:"solid"},idx:null,idxs:null,values:[]};function Ep(e,t){
let n=e.cursor.points,o=Yt(),l=n.size(e,t);Le(o,_l,l),Le(o,bl,l);let s=l/-2;Le(o,"marginLeft",s),Le(o,"marginTop",s);let r=n.width(e,t,l);return r&&Le(o,"borderWidth",r),o}function Cp(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Pp(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Ap(e,t){return e.series[t].points.size}var Or=[0,0];function Np(e,t,n){return Or[0]=t,Or[1]=
n,Or}function us(e,t,n,o=!0){return l=>{l.button==0&&(!o||l.target==t)&&n(l)}}function Dr(e,t,n,o=!0){return l=>{(!o||l.target==t)&&n(l)}}var Lp={show:!0,x:!0,y:!0,lock:!1,move:Np,points:{one:!1,show:Ep,
size:Ap,width:0,stroke:Pp,fill:Cp},bind:{mousedown:us,mouseup:us,click:us,dblclick:us,mousemove:Dr,mouseleave:Dr,mouseenter:Dr},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,l)=>o-l,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Yc={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},ti=Qe({},Yc,{filter:qc}),Zc=Qe({},ti,{size:10}),Xc=Qe({},Yc,{show:!1}),ni='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',eu="bold "+ni,tu=1.5,_c={show:!0,scale:"x",stroke:Ur,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:eu,
side:2,grid:ti,ticks:Zc,border:Xc,font:ni,lineGap:tu,rotate:0},Op="Value",Dp="Time",bc={show:!0,scale:"x",auto:!1,sorted:1,min:ke,max:-ke,idxs:[]};function Rp(e,t,n,o,l){return t.map(s=>s==null?"":Yr(
s))}function qp(e,t,n,o,l,s,r){let c=[],a=In.get(l)||0;n=r?n:xe(gs(n,l),a);for(let u=n;u<=o;u=xe(u+l,a))c.push(Object.is(u,-0)?0:u);return c}function Ir(e,t,n,o,l,s,r){let c=[],a=e.scales[e.axes[t].scale].
log,u=a==10?xn:Oc,$=Wt(u(n));l=zo(a,$),a==10&&(l=ao[cn(l,ao)]);let g=n,p=l*a;a==10&&(p=ao[cn(p,ao)]);do c.push(g),g=g+l,a==10&&!In.has(g)&&(g=xe(g,In.get(l))),g>=p&&(l=g,p=l*a,a==10&&(p=ao[cn(p,ao)]));while(g<=
o);return c}function Fp(e,t,n,o,l,s,r){let a=e.scales[e.axes[t].scale].asinh,u=o>a?Ir(e,t,Mt(a,n),o,l):[a],$=o>=0&&n<=0?[0]:[];return(n<-a?Ir(e,t,Mt(a,-o),-n,l):[a]).reverse().map(p=>-p).concat($,u)}var nu=/./,
Hp=/[12357]/,jp=/[125]/,wc=/1/,Wr=(e,t,n,o)=>e.map((l,s)=>t==4&&l==0||s%o==0&&n.test(l.toExponential()[l<0?1:0])?l:null);function Ip(e,t,n,o,l){let s=e.axes[n],r=s.scale,c=e.scales[r],a=e.valToPos,u=s.
_space,$=a(10,r),g=a(9,r)-$>=u?nu:a(7,r)-$>=u?Hp:a(5,r)-$>=u?jp:wc;if(g==wc){let p=tt(a(1,r)-$);if(p<u)return Wr(t.slice().reverse(),c.distr,g,Zt(u/p)).reverse()}return Wr(t,c.distr,g,1)}function Wp(e,t,n,o,l){
let s=e.axes[n],r=s.scale,c=s._space,a=e.valToPos,u=tt(a(1,r)-a(2,r));return u<c?Wr(t.slice().reverse(),3,nu,Zt(c/u)).reverse():t}function zp(e,t,n,o){return o==null?Gr:t==null?"":Yr(t)}var yc={show:!0,
scale:"y",stroke:Ur,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:eu,side:3,grid:ti,ticks:Zc,border:Xc,font:ni,lineGap:tu,rotate:0};function Bp(e,t){let n=3+(e||1)*2;return xe(n*t,
3)}function Vp(e,t){let{scale:n,idxs:o}=e.series[0],l=e._data[0],s=e.valToPos(l[o[0]],n,!0),r=e.valToPos(l[o[1]],n,!0),c=tt(r-s),a=e.series[t],u=c/(a.points.space*he);return o[1]-o[0]<=u}var vc={scale:null,
auto:!0,sorted:0,min:ke,max:-ke},ou=(e,t,n,o,l)=>l,kc={show:!0,auto:!0,sorted:0,gaps:ou,alpha:1,facets:[Qe({},vc,{scale:"x"}),Qe({},vc,{scale:"y"})]},xc={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:ou,alpha:1,points:{show:Vp,filter:null},values:null,min:ke,max:-ke,idxs:[],path:null,clip:null};function Up(e,t,n,o,l){return n/10}var lu={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},Gp=Qe({},lu,{time:!1,ori:1}),Sc={};function su(e,t){let n=Sc[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(l=>l!=o)},pub(o,l,s,r,c,a,u){for(let $=0;$<
n.plots.length;$++)n.plots[$]!=l&&n.plots[$].pub(o,l,s,r,c,a,u)}},e!=null&&(Sc[e]=n)),n}var Uo=1,zr=2;function po(e,t,n){let o=e.mode,l=e.series[t],s=o==2?e._data[t]:e._data,r=e.scales,c=e.bbox,a=s[0],
u=o==2?s[1]:s[t],$=o==2?r[l.facets[0].scale]:r[e.series[0].scale],g=o==2?r[l.facets[1].scale]:r[l.scale],p=c.left,_=c.top,k=c.width,S=c.height,P=e.valToPosH,A=e.valToPosV;return $.ori==0?n(l,a,u,$,g,P,
A,p,_,k,S,ws,Jo,vs,iu,cu):n(l,a,u,$,g,A,P,_,p,S,k,ys,Qo,si,au,uu)}function oi(e,t){let n=0,o=0,l=pe(e.bands,Zr);for(let s=0;s<l.length;s++){let r=l[s];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Jp(e,t,n,o,l){let s=e.mode,r=e.series[t],c=s==2?r.facets[1].scale:r.scale,a=e.scales[c];return l==-1?a.min:l==1?a.max:a.distr==3?a.dir==1?a.min:a.
max:0}function Sn(e,t,n,o,l,s){return po(e,t,(r,c,a,u,$,g,p,_,k,S,P)=>{let A=r.pxRound,y=u.dir*(u.ori==0?1:-1),R=u.ori==0?Jo:Qo,M,N;y==1?(M=n,N=o):(M=o,N=n);let C=A(g(c[M],u,S,_)),Y=A(p(a[M],$,P,k)),G=A(
g(c[N],u,S,_)),ee=A(p(s==1?$.max:$.min,$,P,k)),B=new Path2D(l);return R(B,G,ee),R(B,C,ee),R(B,C,Y),B})}function bs(e,t,n,o,l,s){let r=null;if(e.length>0){r=new Path2D;let c=t==0?vs:si,a=n;for(let g=0;g<
e.length;g++){let p=e[g];if(p[1]>p[0]){let _=p[0]-a;_>0&&c(r,a,o,_,o+s),a=p[1]}}let u=n+l-a,$=10;u>0&&c(r,a,o-$/2,u,o+s+$)}return r}function Qp(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function li(e,t,n,o,l,s,r){let c=[],a=e.length;for(let u=l==1?n:o;u>=n&&u<=o;u+=l)if(t[u]===null){let g=u,p=u;if(l==1)for(;++u<=o&&t[u]===null;)p=u;else for(;--u>=n&&t[u]===null;)p=u;let _=s(e[g]),k=p==
g?_:s(e[p]),S=g-l;_=r<=0&&S>=0&&S<a?s(e[S]):_;let A=p+l;k=r>=0&&A>=0&&A<a?s(e[A]):k,k>=_&&c.push([_,k])}return c}function Mc(e){return e==0?Rc:e==1?et:t=>io(t,e)}function ru(e){let t=e==0?ws:ys,n=e==0?
(l,s,r,c,a,u)=>{l.arcTo(s,r,c,a,u)}:(l,s,r,c,a,u)=>{l.arcTo(r,s,a,c,u)},o=e==0?(l,s,r,c,a)=>{l.rect(s,r,c,a)}:(l,s,r,c,a)=>{l.rect(r,s,a,c)};return(l,s,r,c,a,u=0,$=0)=>{u==0&&$==0?o(l,s,r,c,a):(u=un(u,
c/2,a/2),$=un($,c/2,a/2),t(l,s+u,r),n(l,s+c,r,s+c,r+a,u),n(l,s+c,r+a,s,r+a,$),n(l,s,r+a,s,r,$),n(l,s,r,s+c,r,u),l.closePath())}}var ws=(e,t,n)=>{e.moveTo(t,n)},ys=(e,t,n)=>{e.moveTo(n,t)},Jo=(e,t,n)=>{
e.lineTo(t,n)},Qo=(e,t,n)=>{e.lineTo(n,t)},vs=ru(0),si=ru(1),iu=(e,t,n,o,l,s)=>{e.arc(t,n,o,l,s)},au=(e,t,n,o,l,s)=>{e.arc(n,t,o,l,s)},cu=(e,t,n,o,l,s,r)=>{e.bezierCurveTo(t,n,o,l,s,r)},uu=(e,t,n,o,l,s,r)=>{
e.bezierCurveTo(n,t,l,o,r,s)};function fu(e){return(t,n,o,l,s)=>po(t,n,(r,c,a,u,$,g,p,_,k,S,P)=>{let{pxRound:A,points:y}=r,R,M;u.ori==0?(R=ws,M=iu):(R=ys,M=au);let N=xe(y.width*he,3),C=(y.size-y.width)/
2*he,Y=xe(C*2,3),G=new Path2D,ee=new Path2D,{left:B,top:E,width:te,height:H}=t.bbox;vs(ee,B-Y,E-Y,te+Y*2,H+Y*2);let J=V=>{if(a[V]!=null){let re=A(g(c[V],u,S,_)),W=A(p(a[V],$,P,k));R(G,re+C,W),M(G,re,W,
C,0,fs*2)}};if(s)s.forEach(J);else for(let V=o;V<=l;V++)J(V);return{stroke:N>0?G:null,fill:G,clip:ee,flags:Uo|zr}})}function du(e){return(t,n,o,l,s,r)=>{o!=l&&(s!=o&&r!=o&&e(t,n,o),s!=l&&r!=l&&e(t,n,l),
e(t,n,r))}}var Kp=du(Jo),Yp=du(Qo);function pu(e){let t=pe(e?.alignGaps,0);return(n,o,l,s)=>po(n,o,(r,c,a,u,$,g,p,_,k,S,P)=>{[l,s]=hs(a,l,s);let A=r.pxRound,y=H=>A(g(H,u,S,_)),R=H=>A(p(H,$,P,k)),M,N;u.
ori==0?(M=Jo,N=Kp):(M=Qo,N=Yp);let C=u.dir*(u.ori==0?1:-1),Y={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Uo},G=Y.stroke,ee=!1;if(s-l>=S*4){let H=j=>n.posToVal(j,u.key,!0),J=null,V=null,
re,W,Tt,Oe=y(c[C==1?l:s]),ue=y(c[l]),_e=y(c[s]),oe=H(C==1?ue+1:_e-1);for(let j=C==1?l:s;j>=l&&j<=s;j+=C){let Ke=c[j],De=(C==1?Ke<oe:Ke>oe)?Oe:y(Ke),$e=a[j];De==Oe?$e!=null?(W=$e,J==null?(M(G,De,R(W)),
re=J=V=W):W<J?J=W:W>V&&(V=W)):$e===null&&(ee=!0):(J!=null&&N(G,Oe,R(J),R(V),R(re),R(W)),$e!=null?(W=$e,M(G,De,R(W)),J=V=re=W):(J=V=null,$e===null&&(ee=!0)),Oe=De,oe=H(Oe+C))}J!=null&&J!=V&&Tt!=Oe&&N(G,
Oe,R(J),R(V),R(re),R(W))}else for(let H=C==1?l:s;H>=l&&H<=s;H+=C){let J=a[H];J===null?ee=!0:J!=null&&M(G,y(c[H]),R(J))}let[E,te]=oi(n,o);if(r.fill!=null||E!=0){let H=Y.fill=new Path2D(G),J=r.fillTo(n,
o,r.min,r.max,E),V=R(J),re=y(c[l]),W=y(c[s]);C==-1&&([W,re]=[re,W]),M(H,W,V),M(H,re,V)}if(!r.spanGaps){let H=[];ee&&H.push(...li(c,a,l,s,C,y,t)),Y.gaps=H=r.gaps(n,o,l,s,H),Y.clip=bs(H,u.ori,_,k,S,P)}return te!=
0&&(Y.band=te==2?[Sn(n,o,l,s,G,-1),Sn(n,o,l,s,G,1)]:Sn(n,o,l,s,G,te)),Y})}function Zp(e){let t=pe(e.align,1),n=pe(e.ascDesc,!1),o=pe(e.alignGaps,0),l=pe(e.extend,!1);return(s,r,c,a)=>po(s,r,(u,$,g,p,_,k,S,P,A,y,R)=>{
[c,a]=hs(g,c,a);let M=u.pxRound,{left:N,width:C}=s.bbox,Y=ue=>M(k(ue,p,y,P)),G=ue=>M(S(ue,_,R,A)),ee=p.ori==0?Jo:Qo,B={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Uo},E=B.stroke,te=p.
dir*(p.ori==0?1:-1),H=G(g[te==1?c:a]),J=Y($[te==1?c:a]),V=J,re=J;l&&t==-1&&(re=N,ee(E,re,H)),ee(E,J,H);for(let ue=te==1?c:a;ue>=c&&ue<=a;ue+=te){let _e=g[ue];if(_e==null)continue;let oe=Y($[ue]),j=G(_e);
t==1?ee(E,oe,H):ee(E,V,j),ee(E,oe,j),H=j,V=oe}let W=V;l&&t==1&&(W=N+C,ee(E,W,H));let[Tt,Oe]=oi(s,r);if(u.fill!=null||Tt!=0){let ue=B.fill=new Path2D(E),_e=u.fillTo(s,r,u.min,u.max,Tt),oe=G(_e);ee(ue,W,
oe),ee(ue,re,oe)}if(!u.spanGaps){let ue=[];ue.push(...li($,g,c,a,te,Y,o));let _e=u.width*he/2,oe=n||t==1?_e:-_e,j=n||t==-1?-_e:_e;ue.forEach(Ke=>{Ke[0]+=oe,Ke[1]+=j}),B.gaps=ue=u.gaps(s,r,c,a,ue),B.clip=
bs(ue,p.ori,P,A,y,R)}return Oe!=0&&(B.band=Oe==2?[Sn(s,r,c,a,E,-1),Sn(s,r,c,a,E,1)]:Sn(s,r,c,a,E,Oe)),B})}function Tc(e,t,n,o,l,s,r=ke){if(e.length>1){let c=null;for(let a=0,u=1/0;a<e.length;a++)if(t[a]!==
void 0){if(c!=null){let $=tt(e[a]-e[c]);$<u&&(u=$,r=tt(n(e[a],o,l,s)-n(e[c],o,l,s)))}c=a}}return r}function Xp(e){e=e||vl;let t=pe(e.size,[.6,ke,1]),n=e.align||0,o=e.gap||0,l=e.radius;l=l==null?[0,0]:
typeof l=="number"?[l,0]:l;let s=se(l),r=1-t[0],c=pe(t[1],ke),a=pe(t[2],1),u=pe(e.disp,vl),$=pe(e.each,_=>{}),{fill:g,stroke:p}=u;return(_,k,S,P)=>po(_,k,(A,y,R,M,N,C,Y,G,ee,B,E)=>{let te=A.pxRound,H=n,
J=o*he,V=c*he,re=a*he,W,Tt;M.ori==0?[W,Tt]=s(_,k):[Tt,W]=s(_,k);let Oe=M.dir*(M.ori==0?1:-1),ue=M.ori==0?vs:si,_e=M.ori==0?$:(q,Se,Ye,_o,Bn,dn,Vn)=>{$(q,Se,Ye,Bn,_o,Vn,dn)},oe=pe(_.bands,Zr).find(q=>q.
series[0]==k),j=oe!=null?oe.dir:0,Ke=A.fillTo(_,k,A.min,A.max,j),wt=te(Y(Ke,N,E,ee)),De,$e,Xt,Lt=B,je=te(A.width*he),fn=!1,bn=null,Bt=null,En=null,ho=null;g!=null&&(je==0||p!=null)&&(fn=!0,bn=g.values(
_,k,S,P),Bt=new Map,new Set(bn).forEach(q=>{q!=null&&Bt.set(q,new Path2D)}),je>0&&(En=p.values(_,k,S,P),ho=new Map,new Set(En).forEach(q=>{q!=null&&ho.set(q,new Path2D)})));let{x0:$o,size:nl}=u;if($o!=
null&&nl!=null){H=1,y=$o.values(_,k,S,P),$o.unit==2&&(y=y.map(Ye=>_.posToVal(G+Ye*B,M.key,!0)));let q=nl.values(_,k,S,P);nl.unit==2?$e=q[0]*B:$e=C(q[0],M,B,G)-C(0,M,B,G),Lt=Tc(y,R,C,M,B,G,Lt),Xt=Lt-$e+
J}else Lt=Tc(y,R,C,M,B,G,Lt),Xt=Lt*r+J,$e=Lt-Xt;Xt<1&&(Xt=0),je>=$e/2&&(je=0),Xt<5&&(te=Rc);let xl=Xt>0,Wn=Lt-Xt-(xl?je:0);$e=te(jr(Wn,re,V)),De=(H==0?$e/2:H==Oe?0:$e)-H*Oe*((H==0?J/2:0)+(xl?je/2:0));
let yt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},go=fn?null:new Path2D,wn=null;if(oe!=null)wn=_.data[oe.series[1]];else{let{y0:q,y1:Se}=u;q!=null&&Se!=null&&(R=Se.values(_,k,S,P),wn=
q.values(_,k,S,P))}let zn=W*$e,Z=Tt*$e;for(let q=Oe==1?S:P;q>=S&&q<=P;q+=Oe){let Se=R[q];if(Se==null)continue;if(wn!=null){let Et=wn[q]??0;if(Se-Et==0)continue;wt=Y(Et,N,E,ee)}let Ye=M.distr!=2||u!=null?
y[q]:q,_o=C(Ye,M,B,G),Bn=Y(pe(Se,Ke),N,E,ee),dn=te(_o-De),Vn=te(Mt(Bn,wt)),Ot=te(un(Bn,wt)),Vt=Vn-Ot;if(Se!=null){let Et=Se<0?Z:zn,en=Se<0?zn:Z;fn?(je>0&&En[q]!=null&&ue(ho.get(En[q]),dn,Ot+Wt(je/2),$e,
Mt(0,Vt-je),Et,en),bn[q]!=null&&ue(Bt.get(bn[q]),dn,Ot+Wt(je/2),$e,Mt(0,Vt-je),Et,en)):ue(go,dn,Ot+Wt(je/2),$e,Mt(0,Vt-je),Et,en),_e(_,k,q,dn-je/2,Ot,$e+je,Vt)}}return je>0?yt.stroke=fn?ho:go:fn||(yt.
_fill=A.width==0?A._fill:A._stroke??A._fill,yt.width=0),yt.fill=fn?Bt:go,yt})}function em(e,t){let n=pe(t?.alignGaps,0);return(o,l,s,r)=>po(o,l,(c,a,u,$,g,p,_,k,S,P,A)=>{[s,r]=hs(u,s,r);let y=c.pxRound,
R=W=>y(p(W,$,P,k)),M=W=>y(_(W,g,A,S)),N,C,Y;$.ori==0?(N=ws,Y=Jo,C=cu):(N=ys,Y=Qo,C=uu);let G=$.dir*($.ori==0?1:-1),ee=R(a[G==1?s:r]),B=ee,E=[],te=[];for(let W=G==1?s:r;W>=s&&W<=r;W+=G)if(u[W]!=null){let Oe=a[W],
ue=R(Oe);E.push(B=ue),te.push(M(u[W]))}let H={stroke:e(E,te,N,Y,C,y),fill:null,clip:null,band:null,gaps:null,flags:Uo},J=H.stroke,[V,re]=oi(o,l);if(c.fill!=null||V!=0){let W=H.fill=new Path2D(J),Tt=c.
fillTo(o,l,c.min,c.max,V),Oe=M(Tt);Y(W,B,Oe),Y(W,ee,Oe)}if(!c.spanGaps){let W=[];W.push(...li(a,u,s,r,G,R,n)),H.gaps=W=c.gaps(o,l,s,r,W),H.clip=bs(W,$.ori,k,S,P,A)}return re!=0&&(H.band=re==2?[Sn(o,l,
s,r,J,-1),Sn(o,l,s,r,J,1)]:Sn(o,l,s,r,J,re)),H})}function tm(e){return em(nm,e)}function nm(e,t,n,o,l,s){let r=e.length;if(r<2)return null;let c=new Path2D;if(n(c,e[0],t[0]),r==2)o(c,e[1],t[1]);else{let a=Array(
r),u=Array(r-1),$=Array(r-1),g=Array(r-1);for(let p=0;p<r-1;p++)$[p]=t[p+1]-t[p],g[p]=e[p+1]-e[p],u[p]=$[p]/g[p];a[0]=u[0];for(let p=1;p<r-1;p++)u[p]===0||u[p-1]===0||u[p-1]>0!=u[p]>0?a[p]=0:(a[p]=3*(g[p-
1]+g[p])/((2*g[p]+g[p-1])/u[p-1]+(g[p]+2*g[p-1])/u[p]),isFinite(a[p])||(a[p]=0));a[r-1]=u[r-2];for(let p=0;p<r-1;p++)l(c,e[p]+g[p]/3,t[p]+a[p]*g[p]/3,e[p+1]-g[p]/3,t[p+1]-a[p+1]*g[p]/3,e[p+1],t[p+1])}
return c}var Br=new Set;function Ec(){for(let e of Br)e.syncRect(!0)}Go&&(uo(Rd,Wo,Ec),uo(qd,Wo,Ec,!0),uo(ds,Wo,()=>{ut.pxRatio=he}));var om=pu(),lm=fu();function Cc(e,t,n,o){return(o?[e[0],e[1]].concat(
e.slice(2)):[e[0]].concat(e.slice(1))).map((s,r)=>Vr(s,r,t,n))}function sm(e,t){return e.map((n,o)=>o==0?{}:Qe({},t,n))}function Vr(e,t,n,o){return Qe({},t==0?n:o,e)}function mu(e,t,n){return t==null?
Bo:[t,n]}var rm=mu;function im(e,t,n){return t==null?Bo:ps(t,n,Kr,!0)}function hu(e,t,n,o){return t==null?Bo:$s(t,n,e.scales[o].log,!1)}var am=hu;function $u(e,t,n,o){return t==null?Bo:Qr(t,n,e.scales[o].
log,!1)}var cm=$u;function um(e,t,n,o,l){let s=Mt(ic(e),ic(t)),r=t-e,c=cn(l/o*r,n);do{let a=n[c],u=o*a/r;if(u>=l&&s+(a<5?In.get(a):0)<=17)return[a,u]}while(++c<n.length);return[0,0]}function Pc(e){let t,
n;return e=e.replace(/(\d+)px/,(o,l)=>(t=et((n=+l)*he))+"px"),[e,t,n]}function fm(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=xe(t[2]*he,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function ut(e,t,n){
let o={mode:pe(e.mode,1)},l=o.mode;function s(i,d,m,h){let b=d.valToPct(i);return h+m*(d.dir==-1?1-b:b)}function r(i,d,m,h){let b=d.valToPct(i);return h+m*(d.dir==-1?b:1-b)}function c(i,d,m,h){return d.
ori==0?s(i,d,m,h):r(i,d,m,h)}o.valToPosH=s,o.valToPosV=r;let a=!1;o.status=0;let u=o.root=Yt(_d);if(e.id!=null&&(u.id=e.id),It(u,e.class),e.title){let i=Yt(yd,u);i.textContent=e.title}let $=an("canvas"),
g=o.ctx=$.getContext("2d"),p=Yt(vd,u);uo("click",p,i=>{i.target===k&&(Te!=Co||Re!=Po)&&dt.click(o,i)},!0);let _=o.under=Yt(kd,p);p.appendChild($);let k=o.over=Yt(xd,p);e=Vo(e);let S=+pe(e.pxAlign,1),P=Mc(
S);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let A=e.ms||.001,y=o.series=l==1?Cc(e.series||[],bc,xc,!1):sm(e.series||[null],kc),R=o.axes=Cc(e.axes||[],_c,yc,!0),M=o.scales={},N=o.bands=
e.bands||[];N.forEach(i=>{i.fill=se(i.fill||null),i.dir=pe(i.dir,-1)});let C=l==2?y[1].facets[0].scale:y[0].scale,Y={axes:pf,series:af},G=(e.drawOrder||["axes","series"]).map(i=>Y[i]);function ee(i){let d=i.
distr==3?m=>xn(m>0?m:i.clamp(o,m,i.min,i.max,i.key)):i.distr==4?m=>Nr(m,i.asinh):i.distr==100?m=>i.fwd(m):m=>m;return m=>{let h=d(m),{_min:b,_max:w}=i,v=w-b;return(h-b)/v}}function B(i){let d=M[i];if(d==
null){let m=(e.scales||vl)[i]||vl;if(m.from!=null){B(m.from);let h=Qe({},M[m.from],m,{key:i});h.valToPct=ee(h),M[i]=h}else{d=M[i]=Qe({},i==C?lu:Gp,m),d.key=i;let h=d.time,b=d.range,w=jn(b);if((i!=C||l==
2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?lc:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?lc:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&_s(b))){let v=b;b=(x,T,L)=>T==null?Bo:ps(T,L,v)}d.range=
se(b||(h?rm:i==C?d.distr==3?am:d.distr==4?cm:mu:d.distr==3?hu:d.distr==4?$u:im)),d.auto=se(w?!1:d.auto),d.clamp=se(d.clamp||Up),d._min=d._max=null,d.valToPct=ee(d)}}}B("x"),B("y"),l==1&&y.forEach(i=>{
B(i.scale)}),R.forEach(i=>{B(i.scale)});for(let i in e.scales)B(i);let E=M[C],te=E.distr,H,J;E.ori==0?(It(u,bd),H=s,J=r):(It(u,wd),H=r,J=s);let V={};for(let i in M){let d=M[i];(d.min!=null||d.max!=null)&&
(V[i]={min:d.min,max:d.max},d.min=d.max=null)}let re=e.tzDate||(i=>new Date(et(i/A))),W=e.fmtDate||Xr,Tt=A==1?bp(re):vp(re),Oe=hc(re,mc(A==1?_p:yp,W)),ue=gc(re,$c(xp,W)),_e=[],oe=o.legend=Qe({},Tp,e.legend),
j=o.cursor=Qe({},Lp,{drag:{y:l==2}},e.cursor),Ke=oe.show,wt=j.show,De=oe.markers;oe.idxs=_e,De.width=se(De.width),De.dash=se(De.dash),De.stroke=se(De.stroke),De.fill=se(De.fill);let $e,Xt,Lt,je=[],fn=[],
bn,Bt=!1,En={};if(oe.live){let i=y[1]?y[1].values:null;Bt=i!=null,bn=Bt?i(o,1,0):{_:0};for(let d in bn)En[d]=Gr}if(Ke)if($e=an("table",Pd,u),Lt=an("tbody",null,$e),oe.mount(o,$e),Bt){Xt=an("thead",null,
$e,Lt);let i=an("tr",null,Xt);an("th",null,i);for(var ho in bn)an("th",Va,i).textContent=ho}else It($e,Nd),oe.live&&It($e,Ad);let $o={show:!0},nl={show:!1};function xl(i,d){if(d==0&&(Bt||!oe.live||l==
2))return Bo;let m=[],h=an("tr",Ld,Lt,Lt.childNodes[d]);It(h,i.class),i.show||It(h,co);let b=an("th",null,h);if(De.show){let x=Yt(Od,b);if(d>0){let T=De.width(o,d);T&&(x.style.border=T+"px "+De.dash(o,
d)+" "+De.stroke(o,d)),x.style.background=De.fill(o,d)}}let w=Yt(Va,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,d>0&&(De.show||(w.style.color=i.width>0?De.stroke(o,d):
De.fill(o,d)),yt("click",b,x=>{if(j._lock)return;Gn(x);let T=y.indexOf(i);if((x.ctrlKey||x.metaKey)!=oe.isolate){let L=y.some((O,F)=>F>0&&F!=T&&O.show);y.forEach((O,F)=>{F>0&&mn(F,L?F==T?$o:nl:$o,!0,Ge.
setSeries)})}else mn(T,{show:!i.show},!0,Ge.setSeries)},!1),wo&&yt(Qa,b,x=>{j._lock||(Gn(x),mn(y.indexOf(i),No,!0,Ge.setSeries))},!1));for(var v in bn){let x=an("td",Dd,h);x.textContent="--",m.push(x)}
return[h,m]}let Wn=new Map;function yt(i,d,m,h=!0){let b=Wn.get(d)||{},w=j.bind[i](o,d,m,h);w&&(uo(i,d,b[i]=w),Wn.set(d,b))}function go(i,d,m){let h=Wn.get(d)||{};for(let b in h)(i==null||b==i)&&(Hr(b,
d,h[b]),delete h[b]);i==null&&Wn.delete(d)}let wn=0,zn=0,Z=0,q=0,Se=0,Ye=0,_o=Se,Bn=Ye,dn=Z,Vn=q,Ot=0,Vt=0,Et=0,en=0;o.bbox={};let Es=!1,Sl=!1,bo=!1,Un=!1,Ml=!1,Ut=!1;function Cs(i,d,m){(m||i!=o.width||
d!=o.height)&&fi(i,d),So(!1),bo=!0,Sl=!0,Mo()}function fi(i,d){o.width=wn=Z=i,o.height=zn=q=d,Se=Ye=0,ef(),tf();let m=o.bbox;Ot=m.left=io(Se*he,.5),Vt=m.top=io(Ye*he,.5),Et=m.width=io(Z*he,.5),en=m.height=
io(q*he,.5)}let Yu=3;function Zu(){let i=!1,d=0;for(;!i;){d++;let m=ff(d),h=df(d);i=d==Yu||m&&h,i||(fi(o.width,o.height),Sl=!0)}}function Xu({width:i,height:d}){Cs(i,d)}o.setSize=Xu;function ef(){let i=!1,
d=!1,m=!1,h=!1;R.forEach((b,w)=>{if(b.show&&b._show){let{side:v,_size:x}=b,T=v%2,L=b.label!=null?b.labelSize:0,O=x+L;O>0&&(T?(Z-=O,v==3?(Se+=O,h=!0):m=!0):(q-=O,v==0?(Ye+=O,i=!0):d=!0))}}),Jn[0]=i,Jn[1]=
m,Jn[2]=d,Jn[3]=h,Z-=Cn[1]+Cn[3],Se+=Cn[3],q-=Cn[2]+Cn[0],Ye+=Cn[0]}function tf(){let i=Se+Z,d=Ye+q,m=Se,h=Ye;function b(w,v){switch(w){case 1:return i+=v,i-v;case 2:return d+=v,d-v;case 3:return m-=v,
m+v;case 0:return h-=v,h+v}}R.forEach((w,v)=>{if(w.show&&w._show){let x=w.side;w._pos=b(x,w._size),w.label!=null&&(w._lpos=b(x,w.labelSize))}})}if(j.dataIdx==null){let i=j.hover,d=i.skip=new Set(i.skip??
[]);d.add(void 0);let m=i.prox=se(i.prox),h=i.bias??=0;j.dataIdx=(b,w,v,x)=>{if(w==0)return v;let T=v,L=m(b,w,v,x)??ke,O=L>=0&&L<ke,F=E.ori==0?Z:q,Q=j.left,me=t[0],fe=t[w];if(d.has(fe[v])){T=null;let le=null,
U=null,I;if(h==0||h==-1)for(I=v;le==null&&I-- >0;)d.has(fe[I])||(le=I);if(h==0||h==1)for(I=v;U==null&&I++<fe.length;)d.has(fe[I])||(U=I);if(le!=null||U!=null)if(O){let Ce=le==null?-1/0:H(me[le],E,F,0),
We=U==null?1/0:H(me[U],E,F,0),it=Q-Ce,be=We-Q;it<=be?it<=L&&(T=le):be<=L&&(T=U)}else T=U==null?le:le==null?U:v-le<=U-v?le:U}else O&&tt(Q-H(me[v],E,F,0))>L&&(T=null);return T}}let Gn=i=>{j.event=i};j.idxs=
_e,j._lock=!1;let $t=j.points;$t.show=se($t.show),$t.size=se($t.size),$t.stroke=se($t.stroke),$t.width=se($t.width),$t.fill=se($t.fill);let pn=o.focus=Qe({},e.focus||{alpha:.3},j.focus),wo=pn.prox>=0,
yo=wo&&$t.one,Gt=[],vo=[],ko=[];function di(i,d){let m=$t.show(o,d);if(m instanceof HTMLElement)return It(m,Cd),It(m,i.class),_n(m,-10,-10,Z,q),k.insertBefore(m,Gt[d]),m}function pi(i,d){if(l==1||d>0){
let m=l==1&&M[i.scale].time,h=i.value;i.value=m?uc(h)?gc(re,$c(h,W)):h||ue:h||zp,i.label=i.label||(m?Dp:Op)}if(yo||d>0){i.width=i.width==null?1:i.width,i.paths=i.paths||om||Gd,i.fillTo=se(i.fillTo||Jp),
i.pxAlign=+pe(i.pxAlign,S),i.pxRound=Mc(i.pxAlign),i.stroke=se(i.stroke||null),i.fill=se(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let m=Bp(Mt(1,i.width),1),h=i.points=Qe({},{size:m,width:Mt(
1,m*.2),stroke:i.stroke,space:m*2,paths:lm,_stroke:null,_fill:null},i.points);h.show=se(h.show),h.filter=se(h.filter),h.fill=se(h.fill),h.stroke=se(h.stroke),h.paths=se(h.paths),h.pxAlign=i.pxAlign}if(Ke){
let m=xl(i,d);je.splice(d,0,m[0]),fn.splice(d,0,m[1]),oe.values.push(null)}if(wt){_e.splice(d,0,null);let m=null;yo?d==0&&(m=di(i,d)):d>0&&(m=di(i,d)),Gt.splice(d,0,m),vo.splice(d,0,0),ko.splice(d,0,0)}
rt("addSeries",d)}function nf(i,d){d=d??y.length,i=l==1?Vr(i,d,bc,xc):Vr(i,d,{},kc),y.splice(d,0,i),pi(y[d],d)}o.addSeries=nf;function of(i){if(y.splice(i,1),Ke){oe.values.splice(i,1),fn.splice(i,1);let d=je.
splice(i,1)[0];go(null,d.firstChild),d.remove()}wt&&(_e.splice(i,1),Gt.splice(i,1)[0].remove(),vo.splice(i,1),ko.splice(i,1)),rt("delSeries",i)}o.delSeries=of;let Jn=[!1,!1,!1,!1];function lf(i,d){if(i.
_show=i.show,i.show){let m=i.side%2,h=M[i.scale];h==null&&(i.scale=m?y[1].scale:C,h=M[i.scale]);let b=h.time;i.size=se(i.size),i.space=se(i.space),i.rotate=se(i.rotate),jn(i.incrs)&&i.incrs.forEach(v=>{
!In.has(v)&&In.set(v,Hc(v))}),i.incrs=se(i.incrs||(h.distr==2?hp:b?A==1?gp:wp:ao)),i.splits=se(i.splits||(b&&h.distr==1?Tt:h.distr==3?Ir:h.distr==4?Fp:qp)),i.stroke=se(i.stroke),i.grid.stroke=se(i.grid.
stroke),i.ticks.stroke=se(i.ticks.stroke),i.border.stroke=se(i.border.stroke);let w=i.values;i.values=jn(w)&&!jn(w[0])?se(w):b?jn(w)?hc(re,mc(w,W)):uc(w)?kp(re,w):w||Oe:w||Rp,i.filter=se(i.filter||(h.
distr>=3&&h.log==10?Ip:h.distr==3&&h.log==2?Wp:qc)),i.font=Pc(i.font),i.labelFont=Pc(i.labelFont),i._size=i.size(o,null,d,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Jn[d]=
!0,i._el=Yt(Sd,p))}}function ol(i,d,m,h){let[b,w,v,x]=m,T=d%2,L=0;return T==0&&(x||w)&&(L=d==0&&!b||d==2&&!v?et(_c.size/3):0),T==1&&(b||v)&&(L=d==1&&!w||d==3&&!x?et(yc.size/2):0),L}let mi=o.padding=(e.
padding||[ol,ol,ol,ol]).map(i=>se(pe(i,ol))),Cn=o._padding=mi.map((i,d)=>i(o,d,Jn,0)),ft,nt=null,ot=null,Tl=l==1?y[0].idxs:null,tn=null,ll=!1;function hi(i,d){if(t=i??[],o.data=o._data=t,l==2){ft=0;for(let m=1;m<
y.length;m++)ft+=t[m][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),tn=t[0],ft=tn.length;let m=t;if(te==2){m=t.slice();let h=m[0]=Array(ft);for(let b=0;b<ft;b++)h[b]=b}o._data=t=m}if(So(!0),rt("\
setData"),te==2&&(bo=!0),d!==!1){let m=E;m.auto(o,ll)?Ps():An(C,m.min,m.max),Un=Un||j.left>=0,Ut=!0,Mo()}}o.setData=hi;function Ps(){ll=!0;let i,d;l==1&&(ft>0?(nt=Tl[0]=0,ot=Tl[1]=ft-1,i=t[0][nt],d=t[0][ot],
te==2?(i=nt,d=ot):i==d&&(te==3?[i,d]=$s(i,i,E.log,!1):te==4?[i,d]=Qr(i,i,E.log,!1):E.time?d=i+et(86400/A):[i,d]=ps(i,d,Kr,!0))):(nt=Tl[0]=i=null,ot=Tl[1]=d=null)),An(C,i,d)}let El,xo,As,Ns,Ls,Os,Ds,Rs,
qs,Ct;function $i(i,d,m,h,b,w){i??=Ga,m??=Zr,h??="butt",b??=Ga,w??="round",i!=El&&(g.strokeStyle=El=i),b!=xo&&(g.fillStyle=xo=b),d!=As&&(g.lineWidth=As=d),w!=Ls&&(g.lineJoin=Ls=w),h!=Os&&(g.lineCap=Os=
h),m!=Ns&&g.setLineDash(Ns=m)}function gi(i,d,m,h){d!=xo&&(g.fillStyle=xo=d),i!=Ds&&(g.font=Ds=i),m!=Rs&&(g.textAlign=Rs=m),h!=qs&&(g.textBaseline=qs=h)}function Fs(i,d,m,h,b=0){if(h.length>0&&i.auto(
o,ll)&&(d==null||d.min==null)){let w=pe(nt,0),v=pe(ot,h.length-1),x=m.min==null?Id(h,w,v,b,i.distr==3):[m.min,m.max];i.min=un(i.min,m.min=x[0]),i.max=Mt(i.max,m.max=x[1])}}let _i={min:null,max:null};function sf(){
for(let h in M){let b=M[h];V[h]==null&&(b.min==null||V[C]!=null&&b.auto(o,ll))&&(V[h]=_i)}for(let h in M){let b=M[h];V[h]==null&&b.from!=null&&V[b.from]!=null&&(V[h]=_i)}V[C]!=null&&So(!0);let i={};for(let h in V){
let b=V[h];if(b!=null){let w=i[h]=Vo(M[h],Kd);if(b.min!=null)Qe(w,b);else if(h!=C||l==2)if(ft==0&&w.from==null){let v=w.range(o,null,null,h);w.min=v[0],w.max=v[1]}else w.min=ke,w.max=-ke}}if(ft>0){y.forEach(
(h,b)=>{if(l==1){let w=h.scale,v=V[w];if(v==null)return;let x=i[w];if(b==0){let T=x.range(o,x.min,x.max,w);x.min=T[0],x.max=T[1],nt=cn(x.min,t[0]),ot=cn(x.max,t[0]),ot-nt>1&&(t[0][nt]<x.min&&nt++,t[0][ot]>
x.max&&ot--),h.min=tn[nt],h.max=tn[ot]}else h.show&&h.auto&&Fs(x,v,h,t[b],h.sorted);h.idxs[0]=nt,h.idxs[1]=ot}else if(b>0&&h.show&&h.auto){let[w,v]=h.facets,x=w.scale,T=v.scale,[L,O]=t[b],F=i[x],Q=i[T];
F!=null&&Fs(F,V[x],w,L,w.sorted),Q!=null&&Fs(Q,V[T],v,O,v.sorted),h.min=v.min,h.max=v.max}});for(let h in i){let b=i[h],w=V[h];if(b.from==null&&(w==null||w.min==null)){let v=b.range(o,b.min==ke?null:b.
min,b.max==-ke?null:b.max,h);b.min=v[0],b.max=v[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let v=b.range(o,w.min,w.max,h);b.min=v[0],b.max=v[1]}}}
let d={},m=!1;for(let h in i){let b=i[h],w=M[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let v=w.distr;w._min=v==3?xn(w.min):v==4?Nr(w.min,w.asinh):v==100?w.fwd(w.min):w.min,w._max=v==3?
xn(w.max):v==4?Nr(w.max,w.asinh):v==100?w.fwd(w.max):w.max,d[h]=m=!0}}if(m){y.forEach((h,b)=>{l==2?b>0&&d.y&&(h._paths=null):d[h.scale]&&(h._paths=null)});for(let h in d)bo=!0,rt("setScale",h);wt&&j.left>=
0&&(Un=Ut=!0)}for(let h in V)V[h]=null}function rf(i){let d=jr(nt-1,0,ft-1),m=jr(ot+1,0,ft-1);for(;i[d]==null&&d>0;)d--;for(;i[m]==null&&m<ft-1;)m++;return[d,m]}function af(){if(ft>0){let i=y.some(d=>d.
_focus)&&Ct!=pn.alpha;i&&(g.globalAlpha=Ct=pn.alpha),y.forEach((d,m)=>{if(m>0&&d.show&&(bi(m,!1),bi(m,!0),d._paths==null)){let h=Ct;Ct!=d.alpha&&(g.globalAlpha=Ct=d.alpha);let b=l==2?[0,t[m][0].length-
1]:rf(t[m]);d._paths=d.paths(o,m,b[0],b[1]),Ct!=h&&(g.globalAlpha=Ct=h)}}),y.forEach((d,m)=>{if(m>0&&d.show){let h=Ct;Ct!=d.alpha&&(g.globalAlpha=Ct=d.alpha),d._paths!=null&&wi(m,!1);{let b=d._paths!=
null?d._paths.gaps:null,w=d.points.show(o,m,nt,ot,b),v=d.points.filter(o,m,w,b);(w||v)&&(d.points._paths=d.points.paths(o,m,nt,ot,v),wi(m,!0))}Ct!=h&&(g.globalAlpha=Ct=h),rt("drawSeries",m)}}),i&&(g.globalAlpha=
Ct=1)}}function bi(i,d){let m=d?y[i].points:y[i];m._stroke=m.stroke(o,i),m._fill=m.fill(o,i)}function wi(i,d){let m=d?y[i].points:y[i],{stroke:h,fill:b,clip:w,flags:v,_stroke:x=m._stroke,_fill:T=m._fill,
_width:L=m.width}=m._paths;L=xe(L*he,3);let O=null,F=L%2/2;d&&T==null&&(T=L>0?"#fff":x);let Q=m.pxAlign==1&&F>0;if(Q&&g.translate(F,F),!d){let me=Ot-L/2,fe=Vt-L/2,le=Et+L,U=en+L;O=new Path2D,O.rect(me,
fe,le,U)}d?Hs(x,L,m.dash,m.cap,T,h,b,v,w):cf(i,x,L,m.dash,m.cap,T,h,b,v,O,w),Q&&g.translate(-F,-F)}function cf(i,d,m,h,b,w,v,x,T,L,O){let F=!1;T!=0&&N.forEach((Q,me)=>{if(Q.series[0]==i){let fe=y[Q.series[1]],
le=t[Q.series[1]],U=(fe._paths||vl).band;jn(U)&&(U=Q.dir==1?U[0]:U[1]);let I,Ce=null;fe.show&&U&&zd(le,nt,ot)?(Ce=Q.fill(o,me)||w,I=fe._paths.clip):U=null,Hs(d,m,h,b,Ce,v,x,T,L,O,I,U),F=!0}}),F||Hs(d,
m,h,b,w,v,x,T,L,O)}let yi=Uo|zr;function Hs(i,d,m,h,b,w,v,x,T,L,O,F){$i(i,d,m,h,b),(T||L||F)&&(g.save(),T&&g.clip(T),L&&g.clip(L)),F?(x&yi)==yi?(g.clip(F),O&&g.clip(O),Pl(b,v),Cl(i,w,d)):x&zr?(Pl(b,v),
g.clip(F),Cl(i,w,d)):x&Uo&&(g.save(),g.clip(F),O&&g.clip(O),Pl(b,v),g.restore(),Cl(i,w,d)):(Pl(b,v),Cl(i,w,d)),(T||L||F)&&g.restore()}function Cl(i,d,m){m>0&&(d instanceof Map?d.forEach((h,b)=>{g.strokeStyle=
El=b,g.stroke(h)}):d!=null&&i&&g.stroke(d))}function Pl(i,d){d instanceof Map?d.forEach((m,h)=>{g.fillStyle=xo=h,g.fill(m)}):d!=null&&i&&g.fill(d)}function uf(i,d,m,h){let b=R[i],w;if(h<=0)w=[0,0];else{
let v=b._space=b.space(o,i,d,m,h),x=b._incrs=b.incrs(o,i,d,m,h,v);w=um(d,m,x,h,v)}return b._found=w}function js(i,d,m,h,b,w,v,x,T,L){let O=v%2/2;S==1&&g.translate(O,O),$i(x,v,T,L,x),g.beginPath();let F,
Q,me,fe,le=b+(h==0||h==3?-w:w);m==0?(Q=b,fe=le):(F=b,me=le);for(let U=0;U<i.length;U++)d[U]!=null&&(m==0?F=me=i[U]:Q=fe=i[U],g.moveTo(F,Q),g.lineTo(me,fe));g.stroke(),S==1&&g.translate(-O,-O)}function ff(i){
let d=!0;return R.forEach((m,h)=>{if(!m.show)return;let b=M[m.scale];if(b.min==null){m._show&&(d=!1,m._show=!1,So(!1));return}else m._show||(d=!1,m._show=!0,So(!1));let w=m.side,v=w%2,{min:x,max:T}=b,
[L,O]=uf(h,x,T,v==0?Z:q);if(O==0)return;let F=b.distr==2,Q=m._splits=m.splits(o,h,x,T,L,O,F),me=b.distr==2?Q.map(I=>tn[I]):Q,fe=b.distr==2?tn[Q[1]]-tn[Q[0]]:L,le=m._values=m.values(o,m.filter(o,me,h,O,
fe),h,O,fe);m._rotate=w==2?m.rotate(o,le,h,O):0;let U=m._size;m._size=Zt(m.size(o,le,h,i)),U!=null&&m._size!=U&&(d=!1)}),d}function df(i){let d=!0;return mi.forEach((m,h)=>{let b=m(o,h,Jn,i);b!=Cn[h]&&
(d=!1),Cn[h]=b}),d}function pf(){for(let i=0;i<R.length;i++){let d=R[i];if(!d.show||!d._show)continue;let m=d.side,h=m%2,b,w,v=d.stroke(o,i),x=m==0||m==3?-1:1,[T,L]=d._found;if(d.label!=null){let kt=d.
labelGap*x,qt=et((d._lpos+kt)*he);gi(d.labelFont[0],v,"center",m==2?"top":Ua),g.save(),h==1?(b=w=0,g.translate(qt,et(Vt+en/2)),g.rotate((m==3?-fs:fs)/2)):(b=et(Ot+Et/2),w=qt);let Yn=Dc(d.label)?d.label(
o,i,T,L):d.label;g.fillText(Yn,b,w),g.restore()}if(L==0)continue;let O=M[d.scale],F=h==0?Et:en,Q=h==0?Ot:Vt,me=d._splits,fe=O.distr==2?me.map(kt=>tn[kt]):me,le=O.distr==2?tn[me[1]]-tn[me[0]]:T,U=d.ticks,
I=d.border,Ce=U.show?U.size:0,We=et(Ce*he),it=et((d.alignTo==2?d._size-Ce-d.gap:d.gap)*he),be=d._rotate*-fs/180,ze=P(d._pos*he),Dt=(We+it)*x,vt=ze+Dt;w=h==0?vt:0,b=h==1?vt:0;let Jt=d.font[0],nn=d.align==
1?jo:d.align==2?Cr:be>0?jo:be<0?Cr:h==0?"center":m==3?Cr:jo,$n=be||h==1?"middle":m==2?"top":Ua;gi(Jt,v,nn,$n);let Rt=d.font[1]*d.lineGap,Qt=me.map(kt=>P(c(kt,O,F,Q))),on=d._values;for(let kt=0;kt<on.length;kt++){
let qt=on[kt];if(qt!=null){h==0?b=Qt[kt]:w=Qt[kt],qt=""+qt;let Yn=qt.indexOf(`
`)==-1?[qt]:qt.split(/\n/gm);for(let xt=0;xt<Yn.length;xt++){let ji=Yn[xt];be?(g.save(),g.translate(b,w+xt*Rt),g.rotate(be),g.fillText(ji,0,0),g.restore()):g.fillText(ji,b,w+xt*Rt)}}}U.show&&js(Qt,U.filter(
o,fe,i,L,le),h,m,ze,We,xe(U.width*he,3),U.stroke(o,i),U.dash,U.cap);let gn=d.grid;gn.show&&js(Qt,gn.filter(o,fe,i,L,le),h,h==0?2:1,h==0?Vt:Ot,h==0?en:Et,xe(gn.width*he,3),gn.stroke(o,i),gn.dash,gn.cap),
I.show&&js([ze],[1],h==0?1:0,h==0?1:2,h==1?Vt:Ot,h==1?en:Et,xe(I.width*he,3),I.stroke(o,i),I.dash,I.cap)}rt("drawAxes")}function So(i){y.forEach((d,m)=>{m>0&&(d._paths=null,i&&(l==1?(d.min=null,d.max=
null):d.facets.forEach(h=>{h.min=null,h.max=null})))})}let Al=!1,Is=!1,sl=[];function mf(){Is=!1;for(let i=0;i<sl.length;i++)rt(...sl[i]);sl.length=0}function Mo(){Al||(op(vi),Al=!0)}function hf(i,d=!1){
Al=!0,Is=d,i(o),vi(),d&&sl.length>0&&queueMicrotask(mf)}o.batch=hf;function vi(){if(Es&&(sf(),Es=!1),bo&&(Zu(),bo=!1),Sl){if(Le(_,jo,Se),Le(_,"top",Ye),Le(_,_l,Z),Le(_,bl,q),Le(k,jo,Se),Le(k,"top",Ye),
Le(k,_l,Z),Le(k,bl,q),Le(p,_l,wn),Le(p,bl,zn),$.width=et(wn*he),$.height=et(zn*he),R.forEach(({_el:i,_show:d,_size:m,_pos:h,side:b})=>{if(i!=null)if(d){let w=b===3||b===0?m:0,v=b%2==1;Le(i,v?"left":"t\
op",h-w),Le(i,v?"width":"height",m),Le(i,v?"top":"left",v?Ye:Se),Le(i,v?"height":"width",v?q:Z),Fr(i,co)}else It(i,co)}),El=xo=As=Ls=Os=Ds=Rs=qs=Ns=null,Ct=1,al(!0),Se!=_o||Ye!=Bn||Z!=dn||q!=Vn){So(!1);
let i=Z/dn,d=q/Vn;if(wt&&!Un&&j.left>=0){j.left*=i,j.top*=d,To&&_n(To,et(j.left),0,Z,q),Eo&&_n(Eo,0,et(j.top),Z,q);for(let m=0;m<Gt.length;m++){let h=Gt[m];h!=null&&(vo[m]*=i,ko[m]*=d,_n(h,Zt(vo[m]),Zt(
ko[m]),Z,q))}}if(Ee.show&&!Ml&&Ee.left>=0&&Ee.width>0){Ee.left*=i,Ee.width*=i,Ee.top*=d,Ee.height*=d;for(let m in Gs)Le(Ao,m,Ee[m])}_o=Se,Bn=Ye,dn=Z,Vn=q}rt("setSize"),Sl=!1}wn>0&&zn>0&&(g.clearRect(0,
0,$.width,$.height),rt("drawClear"),G.forEach(i=>i()),rt("draw")),Ee.show&&Ml&&(Nl(Ee),Ml=!1),wt&&Un&&(Kn(null,!0,!1),Un=!1),oe.show&&oe.live&&Ut&&(Vs(),Ut=!1),a||(a=!0,o.status=1,rt("ready")),ll=!1,Al=
!1}o.redraw=(i,d)=>{bo=d||!1,i!==!1?An(C,E.min,E.max):Mo()};function Ws(i,d){let m=M[i];if(m.from==null){if(ft==0){let h=m.range(o,d.min,d.max,i);d.min=h[0],d.max=h[1]}if(d.min>d.max){let h=d.min;d.min=
d.max,d.max=h}if(ft>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;i==C&&m.distr==2&&ft>0&&(d.min=cn(d.min,t[0]),d.max=cn(d.max,t[0]),d.min==d.max&&d.max++),V[i]=d,Es=!0,Mo()}}o.setScale=Ws;let zs,
Bs,To,Eo,ki,xi,Co,Po,Si,Mi,Te,Re,Pn=!1,dt=j.drag,lt=dt.x,st=dt.y;wt&&(j.x&&(zs=Yt(Td,k)),j.y&&(Bs=Yt(Ed,k)),E.ori==0?(To=zs,Eo=Bs):(To=Bs,Eo=zs),Te=j.left,Re=j.top);let Ee=o.select=Qe({show:!0,over:!0,
left:0,width:0,top:0,height:0},e.select),Ao=Ee.show?Yt(Md,Ee.over?k:_):null;function Nl(i,d){if(Ee.show){for(let m in i)Ee[m]=i[m],m in Gs&&Le(Ao,m,i[m]);d!==!1&&rt("setSelect")}}o.setSelect=Nl;function $f(i){
if(y[i].show)Ke&&Fr(je[i],co);else if(Ke&&It(je[i],co),wt){let m=yo?Gt[0]:Gt[i];m!=null&&_n(m,-10,-10,Z,q)}}function An(i,d,m){Ws(i,{min:d,max:m})}function mn(i,d,m,h){d.focus!=null&&yf(i),d.show!=null&&
y.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=d.show,$f(w),l==2?(An(b.facets[0].scale,null,null),An(b.facets[1].scale,null,null)):An(b.scale,null,null),Mo())}),m!==!1&&rt("setSeries",i,d),h&&cl("set\
Series",o,i,d)}o.setSeries=mn;function gf(i,d){Qe(N[i],d)}function _f(i,d){i.fill=se(i.fill||null),i.dir=pe(i.dir,-1),d=d??N.length,N.splice(d,0,i)}function bf(i){i==null?N.length=0:N.splice(i,1)}o.addBand=
_f,o.setBand=gf,o.delBand=bf;function wf(i,d){y[i].alpha=d,wt&&Gt[i]!=null&&(Gt[i].style.opacity=d),Ke&&je[i]&&(je[i].style.opacity=d)}let yn,Nn,Qn,No={focus:!0};function yf(i){if(i!=Qn){let d=i==null,
m=pn.alpha!=1;y.forEach((h,b)=>{if(l==1||b>0){let w=d||b==0||b==i;h._focus=d?null:w,m&&wf(b,w?1:pn.alpha)}}),Qn=i,m&&Mo()}}Ke&&wo&&yt(Ka,$e,i=>{j._lock||(Gn(i),Qn!=null&&mn(null,No,!0,Ge.setSeries))});
function hn(i,d,m){let h=M[d];m&&(i=i/he-(h.ori==1?Ye:Se));let b=Z;h.ori==1&&(b=q,i=b-i),h.dir==-1&&(i=b-i);let w=h._min,v=h._max,x=i/b,T=w+(v-w)*x,L=h.distr;return L==3?zo(10,T):L==4?Vd(T,h.asinh):L==
100?h.bwd(T):T}function vf(i,d){let m=hn(i,C,d);return cn(m,t[0],nt,ot)}o.valToIdx=i=>cn(i,t[0]),o.posToIdx=vf,o.posToVal=hn,o.valToPos=(i,d,m)=>M[d].ori==0?s(i,M[d],m?Et:Z,m?Ot:0):r(i,M[d],m?en:q,m?Vt:
0),o.setCursor=(i,d,m)=>{Te=i.left,Re=i.top,Kn(null,d,m)};function Ti(i,d){Le(Ao,jo,Ee.left=i),Le(Ao,_l,Ee.width=d)}function Ei(i,d){Le(Ao,"top",Ee.top=i),Le(Ao,bl,Ee.height=d)}let rl=E.ori==0?Ti:Ei,il=E.
ori==1?Ti:Ei;function kf(){if(Ke&&oe.live)for(let i=l==2?1:0;i<y.length;i++){if(i==0&&Bt)continue;let d=oe.values[i],m=0;for(let h in d)fn[i][m++].firstChild.nodeValue=d[h]}}function Vs(i,d){if(i!=null&&
(i.idxs?i.idxs.forEach((m,h)=>{_e[h]=m}):Qd(i.idx)||_e.fill(i.idx),oe.idx=_e[0]),Ke&&oe.live){for(let m=0;m<y.length;m++)(m>0||l==1&&!Bt)&&xf(m,_e[m]);kf()}Ut=!1,d!==!1&&rt("setLegend")}o.setLegend=Vs;
function xf(i,d){let m=y[i],h=i==0&&te==2?tn:t[i],b;Bt?b=m.values(o,i,d)??En:(b=m.value(o,d==null?null:h[d],i,d),b=b==null?En:{_:b}),oe.values[i]=b}function Kn(i,d,m){Si=Te,Mi=Re,[Te,Re]=j.move(o,Te,Re),
j.left=Te,j.top=Re,wt&&(To&&_n(To,et(Te),0,Z,q),Eo&&_n(Eo,0,et(Re),Z,q));let h,b=nt>ot;yn=ke,Nn=null;let w=E.ori==0?Z:q,v=E.ori==1?Z:q;if(Te<0||ft==0||b){h=j.idx=null;for(let x=0;x<y.length;x++){let T=Gt[x];
T!=null&&_n(T,-10,-10,Z,q)}wo&&mn(null,No,!0,i==null&&Ge.setSeries),oe.live&&(_e.fill(h),Ut=!0)}else{let x,T,L;l==1&&(x=E.ori==0?Te:Re,T=hn(x,C),h=j.idx=cn(T,t[0],nt,ot),L=H(t[0][h],E,w,0));let O=-10,
F=-10,Q=0,me=0,fe=!0,le="",U="";for(let I=l==2?1:0;I<y.length;I++){let Ce=y[I],We=_e[I],it=We==null?null:l==1?t[I][We]:t[I][1][We],be=j.dataIdx(o,I,h,T),ze=be==null?null:l==1?t[I][be]:t[I][1][be];if(Ut=
Ut||ze!=it||be!=We,_e[I]=be,I>0&&Ce.show){let Dt=be==null?-10:be==h?L:H(l==1?t[0][be]:t[I][0][be],E,w,0),vt=ze==null?-10:J(ze,l==1?M[Ce.scale]:M[Ce.facets[1].scale],v,0);if(wo&&ze!=null){let Jt=E.ori==
1?Te:Re,nn=tt(pn.dist(o,I,be,vt,Jt));if(nn<yn){let $n=pn.bias;if($n!=0){let Rt=hn(Jt,Ce.scale),Qt=ze>=0?1:-1,on=Rt>=0?1:-1;on==Qt&&(on==1?$n==1?ze>=Rt:ze<=Rt:$n==1?ze<=Rt:ze>=Rt)&&(yn=nn,Nn=I)}else yn=
nn,Nn=I}}if(Ut||yo){let Jt,nn;E.ori==0?(Jt=Dt,nn=vt):(Jt=vt,nn=Dt);let $n,Rt,Qt,on,gn,kt,qt=!0,Yn=$t.bbox;if(Yn!=null){qt=!1;let xt=Yn(o,I);Qt=xt.left,on=xt.top,$n=xt.width,Rt=xt.height}else Qt=Jt,on=
nn,$n=Rt=$t.size(o,I);if(kt=$t.fill(o,I),gn=$t.stroke(o,I),yo)I==Nn&&yn<=pn.prox&&(O=Qt,F=on,Q=$n,me=Rt,fe=qt,le=kt,U=gn);else{let xt=Gt[I];xt!=null&&(vo[I]=Qt,ko[I]=on,oc(xt,$n,Rt,qt),tc(xt,kt,gn),_n(
xt,Zt(Qt),Zt(on),Z,q))}}}}if(yo){let I=pn.prox,Ce=Qn==null?yn<=I:yn>I||Nn!=Qn;if(Ut||Ce){let We=Gt[0];We!=null&&(vo[0]=O,ko[0]=F,oc(We,Q,me,fe),tc(We,le,U),_n(We,Zt(O),Zt(F),Z,q))}}}if(Ee.show&&Pn)if(i!=
null){let[x,T]=Ge.scales,[L,O]=Ge.match,[F,Q]=i.cursor.sync.scales,me=i.cursor.drag;if(lt=me._x,st=me._y,lt||st){let{left:fe,top:le,width:U,height:I}=i.select,Ce=i.scales[F].ori,We=i.posToVal,it,be,ze,
Dt,vt,Jt=x!=null&&L(x,F),nn=T!=null&&O(T,Q);Jt&&lt?(Ce==0?(it=fe,be=U):(it=le,be=I),ze=M[x],Dt=H(We(it,F),ze,w,0),vt=H(We(it+be,F),ze,w,0),rl(un(Dt,vt),tt(vt-Dt))):rl(0,w),nn&&st?(Ce==1?(it=fe,be=U):(it=
le,be=I),ze=M[T],Dt=J(We(it,Q),ze,v,0),vt=J(We(it+be,Q),ze,v,0),il(un(Dt,vt),tt(vt-Dt))):il(0,v)}else Js()}else{let x=tt(Si-ki),T=tt(Mi-xi);if(E.ori==1){let Q=x;x=T,T=Q}lt=dt.x&&x>=dt.dist,st=dt.y&&T>=
dt.dist;let L=dt.uni;L!=null?lt&&st&&(lt=x>=L,st=T>=L,!lt&&!st&&(T>x?st=!0:lt=!0)):dt.x&&dt.y&&(lt||st)&&(lt=st=!0);let O,F;lt&&(E.ori==0?(O=Co,F=Te):(O=Po,F=Re),rl(un(O,F),tt(F-O)),st||il(0,v)),st&&(E.
ori==1?(O=Co,F=Te):(O=Po,F=Re),il(un(O,F),tt(F-O)),lt||rl(0,w)),!lt&&!st&&(rl(0,0),il(0,0))}if(dt._x=lt,dt._y=st,i==null){if(m){if(Hi!=null){let[x,T]=Ge.scales;Ge.values[0]=x!=null?hn(E.ori==0?Te:Re,x):
null,Ge.values[1]=T!=null?hn(E.ori==1?Te:Re,T):null}cl(Pr,o,Te,Re,Z,q,h)}if(wo){let x=m&&Ge.setSeries,T=pn.prox;Qn==null?yn<=T&&mn(Nn,No,!0,x):yn>T?mn(null,No,!0,x):Nn!=Qn&&mn(Nn,No,!0,x)}}Ut&&(oe.idx=
h,Vs()),d!==!1&&rt("setCursor")}let Ln=null;Object.defineProperty(o,"rect",{get(){return Ln==null&&al(!1),Ln}});function al(i=!1){i?Ln=null:(Ln=k.getBoundingClientRect(),rt("syncRect",Ln))}function Ci(i,d,m,h,b,w,v){
j._lock||Pn&&i!=null&&i.movementX==0&&i.movementY==0||(Us(i,d,m,h,b,w,v,!1,i!=null),i!=null?Kn(null,!0,!0):Kn(d,!0,!1))}function Us(i,d,m,h,b,w,v,x,T){if(Ln==null&&al(!1),Gn(i),i!=null)m=i.clientX-Ln.
left,h=i.clientY-Ln.top;else{if(m<0||h<0){Te=-10,Re=-10;return}let[L,O]=Ge.scales,F=d.cursor.sync,[Q,me]=F.values,[fe,le]=F.scales,[U,I]=Ge.match,Ce=d.axes[0].side%2==1,We=E.ori==0?Z:q,it=E.ori==1?Z:q,
be=Ce?w:b,ze=Ce?b:w,Dt=Ce?h:m,vt=Ce?m:h;if(fe!=null?m=U(L,fe)?c(Q,M[L],We,0):-10:m=We*(Dt/be),le!=null?h=I(O,le)?c(me,M[O],it,0):-10:h=it*(vt/ze),E.ori==1){let Jt=m;m=h,h=Jt}}T&&(d==null||d.cursor.event.
type==Pr)&&((m<=1||m>=Z-1)&&(m=io(m,Z)),(h<=1||h>=q-1)&&(h=io(h,q))),x?(ki=m,xi=h,[Co,Po]=j.move(o,m,h)):(Te=m,Re=h)}let Gs={width:0,height:0,left:0,top:0};function Js(){Nl(Gs,!1)}let Pi,Ai,Ni,Li;function Oi(i,d,m,h,b,w,v){
Pn=!0,lt=st=dt._x=dt._y=!1,Us(i,d,m,h,b,w,v,!0,!1),i!=null&&(yt(Ar,Rr,Di,!1),cl(Ja,o,Co,Po,Z,q,null));let{left:x,top:T,width:L,height:O}=Ee;Pi=x,Ai=T,Ni=L,Li=O}function Di(i,d,m,h,b,w,v){Pn=dt._x=dt._y=
!1,Us(i,d,m,h,b,w,v,!1,!0);let{left:x,top:T,width:L,height:O}=Ee,F=L>0||O>0,Q=Pi!=x||Ai!=T||Ni!=L||Li!=O;if(F&&Q&&Nl(Ee),dt.setScale&&F&&Q){let me=x,fe=L,le=T,U=O;if(E.ori==1&&(me=T,fe=O,le=x,U=L),lt&&
An(C,hn(me,C),hn(me+fe,C)),st)for(let I in M){let Ce=M[I];I!=C&&Ce.from==null&&Ce.min!=ke&&An(I,hn(le+U,I),hn(le,I))}Js()}else j.lock&&(j._lock=!j._lock,Kn(d,!0,i!=null));i!=null&&(go(Ar,Rr),cl(Ar,o,Te,
Re,Z,q,null))}function Sf(i,d,m,h,b,w,v){if(j._lock)return;Gn(i);let x=Pn;if(Pn){let T=!0,L=!0,O=10,F,Q;E.ori==0?(F=lt,Q=st):(F=st,Q=lt),F&&Q&&(T=Te<=O||Te>=Z-O,L=Re<=O||Re>=q-O),F&&T&&(Te=Te<Co?0:Z),
Q&&L&&(Re=Re<Po?0:q),Kn(null,!0,!0),Pn=!1}Te=-10,Re=-10,_e.fill(null),Kn(null,!0,!0),x&&(Pn=x)}function Ri(i,d,m,h,b,w,v){j._lock||(Gn(i),Ps(),Js(),i!=null&&cl(Ya,o,Te,Re,Z,q,null))}function qi(){R.forEach(
fm),Cs(o.width,o.height,!0)}uo(ds,Wo,qi);let Lo={};Lo.mousedown=Oi,Lo.mousemove=Ci,Lo.mouseup=Di,Lo.dblclick=Ri,Lo.setSeries=(i,d,m,h)=>{let b=Ge.match[2];m=b(o,d,m),m!=-1&&mn(m,h,!0,!1)},wt&&(yt(Ja,k,
Oi),yt(Pr,k,Ci),yt(Qa,k,i=>{Gn(i),al(!1)}),yt(Ka,k,Sf),yt(Ya,k,Ri),Br.add(o),o.syncRect=al);let Ll=o.hooks=e.hooks||{};function rt(i,d,m){Is?sl.push([i,d,m]):i in Ll&&Ll[i].forEach(h=>{h.call(null,o,d,
m)})}(e.plugins||[]).forEach(i=>{for(let d in i.hooks)Ll[d]=(Ll[d]||[]).concat(i.hooks[d])});let Fi=(i,d,m)=>m,Ge=Qe({key:null,setSeries:!1,filters:{pub:ac,sub:ac},scales:[C,y[1]?y[1].scale:null],match:[
cc,cc,Fi],values:[null,null]},j.sync);Ge.match.length==2&&Ge.match.push(Fi),j.sync=Ge;let Hi=Ge.key,Qs=su(Hi);function cl(i,d,m,h,b,w,v){Ge.filters.pub(i,d,m,h,b,w,v)&&Qs.pub(i,d,m,h,b,w,v)}Qs.sub(o);
function Mf(i,d,m,h,b,w,v){Ge.filters.sub(i,d,m,h,b,w,v)&&Lo[i](null,d,m,h,b,w,v)}o.pub=Mf;function Tf(){Qs.unsub(o),Br.delete(o),Wn.clear(),Hr(ds,Wo,qi),u.remove(),$e?.remove(),rt("destroy")}o.destroy=
Tf;function Ks(){rt("init",e,t),hi(t||e.data,!1),V[C]?Ws(C,V[C]):Ps(),Ml=Ee.show&&(Ee.width>0||Ee.height>0),Un=Ut=!0,Cs(e.width,e.height)}return y.forEach(pi),R.forEach(lf),n?n instanceof HTMLElement?
(n.appendChild(u),Ks()):n(o,Ks):Ks(),o}ut.assign=Qe;ut.fmtNum=Yr;ut.rangeNum=ps;ut.rangeLog=$s;ut.rangeAsinh=Qr;ut.orient=po;ut.pxRatio=he;ut.join=np;ut.fmtDate=Xr,ut.tzDate=pp;ut.sync=su;{ut.addGap=Qp,
ut.clipGaps=bs;let e=ut.paths={points:fu};e.linear=pu,e.stepped=Zp,e.bars=Xp,e.spline=tm}var gu=150,Ko=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Yo=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function mo(e){let{title:t,times:n,lines:o,format:l,log:s}=e,
r=Pe(null),c=Pe(void 0),a=Pe(e),[u,$]=ne(null);a.current=e,Be(()=>{let p=r.current,_=new ut({...dm(()=>a.current,$),width:p.clientWidth,height:gu},[[]],p);c.current=_;let k=new ResizeObserver(()=>_.setSize(
{width:p.clientWidth,height:gu})),S=()=>_.redraw(!1,!0);return k.observe(p),addEventListener("theme",S),document.fonts.ready.then(S),()=>{k.disconnect(),removeEventListener("theme",S),_.destroy()}},[]),
Be(()=>{let p=o.map(({values:_})=>s?_.map(k=>k===null?k:Math.max(k,Ko[0])):_);c.current?.setData([n,...p])},[n]);let g=({values:p})=>(u===null?p.findLast(_=>_!==null):p[u])??null;return f`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${u!==null&&n[u]&&jt(n[u])}</div>
		</header>
		<div class="legend">
			${o.map(p=>f`
				<span class="key ${p.colour}">${p.label} <b>${l(g(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function dm(e,t){let{lines:n,log:o,tick:l}=e(),s={stroke:()=>Yo("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(c,a,u)=>{let $=Math.min(Ko.findLastIndex(p=>p<=(a??.01)),Ko.length-2),g=Ko.find((p,_)=>_>$&&p>=(u??1))??u;return[Ko[Math.max($,0)],g]}}:{
range:(c,a,u)=>[0,Math.max((u??0)*1.1,4)]}},axes:[{...s,size:26,space:70,grid:{show:!1},values:(c,a,u,$,g)=>a.map(p=>g>=86400||pl(p)==="00:00"?ba(p):pl(p))},{...s,size:60,space:28,grid:{stroke:()=>Yo(
"line"),width:1},values:(c,a)=>a.map(u=>u===null?"":l(u)),...o&&{splits:(c,a,u,$)=>Ko.filter(g=>g>=u&&g<=$),filter:(c,a)=>a}}],series:[{},...n.map(c=>({width:1.5,stroke:()=>Yo(c.colour),dash:c.dashed?
[4,4]:void 0,fill:c.filled?()=>`${Yo(c.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Yo(c.colour),filter:pm}}))],hooks:{setCursor:[c=>t(c.cursor.idx??null)],draw:[c=>mm(c,e().marks)]}}}function pm(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,l)=>o!==null&&(n[l-1]??n[l+1]??null)===null?[l]:[])}function mm(e,t){let{ctx:n,bbox:o}=e,l=ut.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Yo("muted"),
n.lineWidth=l,n.font=`${10*l}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*l,3*l]);let s=-1/0;for(let{at:r,kind:c}of t){let a=Math.min(Math.round(e.valToPos(r,"x",
!0)),o.left+o.width);if(!(a>=o.left))continue;n.beginPath(),n.moveTo(a,o.top),n.lineTo(a,o.top+o.height),n.stroke();let u=Math.max(a,o.left+14*l);u-s>40*l&&n.fillText(c,s=u,o.top)}n.restore()}var _u=[["hour","Hour"],["day","Day"],["week","Week"]];function Mn(e){return _u.some(([t])=>t===e.range)?e.range:"hour"}function Tn({range:e}){return f`<${Do} label="Time range" options=${_u} param="range" value=${e} />`}
function Zo(e,t){return K(Ne("history",{range:e,...t}),e==="hour"?Ze*2:at)}function ks(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,l)=>o+l)*60/(n.length*e.step):null}var hm=30;function ri(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-hm),0)}function bu(e){let{from:t,step:n,pushed:o}=e,l=lo()-(t+(o.length-1)*n),s=o.
length-+(l<30),r=ri(o,s),c=u=>(u??[]).slice(r,s),a=u=>c(u.map(($,g)=>$===null?$:$*60/(g===u.length-1?Math.min(l,n):n)));return{times:c(o).map((u,$)=>t+(r+$)*n),pushed:a(o),done:a(e.done),failed:a(e.failed),
waiting:c(e.waiting),wait_p50:c(e.wait_p50),wait_p95:c(e.wait_p95),run_p50:c(e.run_p50),run_p95:c(e.run_p95)}}function Xo({history:e,backlog:t=!0}){let{data:n}=e,o=Ft(()=>n&&bu(n),[n]);if(!n||!o)return f`<div class="plots absent"><${ce} of=${e} /></div>`;
if(!n.tracked)return f`<${X}>
			<${ae} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let l={times:o.times,marks:n.marks,format:_t,tick:oo},s=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed}],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return f`<div class="plots">
		<${mo} ...${l} title="Jobs a minute" lines=${s} />
		${t&&f`<${mo} ...${l} title="Backlog" lines=${r} />`}
	</div>`}function el({history:{data:e}}){let t=Ft(()=>e&&bu(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Ue,tick:Ue,log:!0},o=(l,s)=>[{label:"p95",colour:"faint",values:s},
{label:"p50",colour:"accent",values:l}];return f`<div class="plots">
		<${mo} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${mo} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}function xs({pending:e,delayed:t,reserved:n,failed:o,completed:l}){return{ready:e,delayed:t,reserved:n,failed:o,completed:l}}function wu({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Ro(
e),l=K(Ne("queues",{match:e.match,order:n,limit:bt,offset:o||""}),He),s=K("history/queues?range=hour",at),{data:r}=l,c=[["load","Fullest"],["name","A to Z"]],a=e.match?f`<${ae} title="No queue has such a name">Try a shorter part of it.<//>`:
f`<${ii} />`;return f`<${de} title="Queues">
			<${Kt} label="Find a queue" value=${e.match} />
			<${Do} label="Order" param="order" value=${n} options=${c} />
		<//>
		<${X}>
			${!r&&f`<${ce} of=${l} />`}
			${r?.total===0&&a}
			${!!r?.total&&f`
				<${ai} queues=${r.queues} unserved=${t.unserved} hour=${s.data} />
				<${qo} from=${o} total=${r.total} />
			`}
		<//>`}function ii(){return f`<${ae} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Ss({queue:e,unserved:t}){return e.paused?f`<${ct} tone="warn">Paused<//>`:t.includes(e.queue)&&f`<${ct} tone="bad">No worker<//>`}function ai({queues:e,unserved:t,hour:n,brief:o}){let l=new Map(
n?.rows.map(a=>[a.queue,a])),s=(a,u,$)=>({title:a,style:`number w6 ${$}`,cell:g=>f`<${Oo} n=${xs(g)[u]} href=${D("jobs",{queue:g.queue,state:u})}
			label="${a.toLowerCase()} in ${g.queue}" tone=${u==="failed"?"bad":void 0} />`}),r=a=>{let u=l.get(a.queue);return u&&n?.seconds?_t(u.done*60/n.seconds):Fe},c=[{title:"Queue",cell:a=>f`<div class="with-badge">
				<a class="row" href=${D("queue",{name:a.queue})}>${a.queue}</a>
				<${Ss} queue=${a} unserved=${t} />
			</div>`},s("Ready","ready",""),!o&&s("Delayed","delayed","medium"),!o&&s("Running","reserved","medium"),s("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:a=>a.oldest_pending_at?
Ht(a.oldest_pending_at):f`<span class="faint">${Fe}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:a=>Ue(l.get(a.queue)?.run_p95??
null)},!o&&St()&&{title:"Actions",style:"buttons w7 medium",cell:a=>f`<${ml} kind="queues" name=${a.queue} paused=${a.paused} style="small" />`}];return f`<${Xe} label="Queues" columns=${c} rows=${e}
		id=${a=>a.queue} />`}function yu({params:e,overview:t}){let{name:n=""}=e,o=K(Je("queues",n),He),l=Mn(e),s=Zo(l,{queue:n}),r=Fn({queue:n}),{data:c}=o,a=c&&f`<${Ss} queue=${c} unserved=${t.unserved} />`,
u=f`<${de} title=${n} above=${["Queues",D("queues")]} badge=${a}>
		${c&&f`
			<${ml} kind="queues" name=${n} paused=${c.paused} />
			<${Tn} range=${l} />
		`}
	<//>`;if(!c)return f`${u}<${ce} of=${o} />`;let $=g=>({value:z(xs(c)[g]),href:D("jobs",{queue:n,state:g})});return f`${u}
		<div class="figures">
			<${ye} label="Ready" ...${$("ready")} note="wait for a process" />
			<${ye} label="Oldest wait" value=${c.oldest_pending_at?Ht(c.oldest_pending_at):Fe}
				note="of those" />
			<${ye} label="Delayed" ...${$("delayed")} note="are not due yet" />
			<${ye} label="Running" ...${$("reserved")} note="now" />
			<${ye} label="Failed" ...${$("failed")} note="wait for you"
				tone=${c.failed?"bad":void 0} />
			<${ye} label="Completed" ...${$("completed")} note="are kept" />
		</div>
		<${Xo} history=${s} />
		<${el} history=${s} />
		<${Hn} polled=${r} filter=${{queue:n}} />`}var Ms=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function vu(e,t){let n=Ne("jobs",e),[o,l]=ne(Ms(n)),s=Pe(o),r=Pe(new AbortController),c=$=>l(s.current=$);async function a($,g){
r.current.abort();let{signal:p}=r.current=new AbortController;for(let _=$;_.searching;){try{let k=Math.min(g-_.jobs.length,4*bt),S=await Dn(Ne("jobs",{...e,limit:k,cursor:_.cursor??""}),p),P=new Set(_.
jobs.map(y=>y.id)),A=[..._.jobs,...S.jobs.filter(y=>!P.has(y.id))];_={of:n,jobs:A,scanned:_.scanned+S.scanned,total:S.total,cursor:S.next_cursor,requests:_.requests+1,searching:S.next_cursor!==null&&A.
length<g}}catch(k){_={...s.current,searching:!1,problem:pt(k)}}if(p.aborted)return;c(_)}}Be(()=>{c(Ms(n));let $=$r(async(g,p)=>{let{jobs:_,requests:k,searching:S,cursor:P,problem:A}=s.current,y=k<=1&&
!S&&(P===null||_.length>=bt||!!A);(p||y&&!Yl(t.current))&&await a(Ms(n),Math.max(_.length,bt))},He*1.5);return()=>{$(),r.current.abort()}},[n]);let u=o.of===n?o:Ms(n);return gr(u.searching&&u.requests===
0),{...u,more(){c({...u,searching:!0,problem:void 0}),a(s.current,u.jobs.length+bt)},stop(){r.current.abort(),c({...s.current,searching:!1})}}}var xu={q:"Anywhere",id:"Id",name:"Name",tag:"Tag",text:"Payload",error:"Error"},ku={...xu,q:"Search",queue:"Queue",reason:"Reason",unnamed:"Name"};function Su({params:e,overview:t}){let n=Object.fromEntries(
Object.entries(e).filter(([N,C])=>C&&(N==="state"||Object.hasOwn(ku,N)))),{queue:o,state:l,reason:s,name:r,unnamed:c}=n,a=Object.keys(n).filter(N=>N!=="queue"&&N!=="state"),{data:u}=K(o?Je("queues",o):
"",He),$=o?u?.queue===o&&xs(u):t.jobs,g=l==="failed"&&a.every(N=>N==="name"||N==="unnamed"),p=Fn(g||s?{queue:o,name:r,unnamed:c}:void 0),_=Pe(null),k=vu(n,_),S=p.data?.reasons.find(({key:N})=>N===s)?.
reason??k.jobs[0]?.reason??"",P={...n,reason:qn(S)||"as chosen",unnamed:"none"},A=Object.entries(ku).filter(([N])=>n[N]).map(([N,C])=>({key:N,label:C,value:P[N]})),y=[["State",so[l]],["Queue",!o&&"all"],
...A.map(({label:N,value:C})=>[N,C])],R=o&&u&&f`<${Ss} queue=${u} unserved=${t.unserved} />`,M=a.length===0&&$;return f`<${de} title="Jobs" above=${o&&[o,D("queue",{name:o})]} badge=${R}>
			<${Ba} filter=${n} described=${y} />
		<//>
		<${$m} queue=${o} />
		${A.length>0&&f`<div class="chips">
			${A.map(({key:N,label:C,value:Y})=>f`<a class="chip" href=${Ie({[N]:""})} title=${Y}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${C}</span>
				<bdi>${Y}</bdi>
				<${Nt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${Ie({state:"",reason:""})} aria-current=${!l}>
				All <span>${M&&z(Object.values(M).reduce((N,C)=>N+C))}</span>
			</a>
			${Object.entries(so).map(([N,C])=>f`
				<a aria-current=${N===l} href=${Ie({state:N,reason:N==="failed"?s:""})}>
					${C} <span>${M&&z(M[N])}</span>
				</a>
			`)}
		</nav>
		${g&&(p.data?.reasons.length??0)>1&&f`
			<${Hn} polled=${p} filter=${n} most=${4} />
		`}
		<div ref=${_}><${_m} results=${k} state=${l} narrowed=${a.length>0} /></div>`}function $m({queue:e=""}){let[t,n]=ne(e),[o,l]=ne(!1);Pt(()=>n(e),[e]);let s=K(o?Ne("queues",{match:t.trim(),order:"load",
limit:20}):"",at);function r(c){c.preventDefault();let{field:a,words:u}=c.target;Ql(Ie({queue:t.trim(),...u.value.trim()&&{[a.value]:u.value.trim()}})),u.value=""}return f`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Search by id, name, tag, payload or error" />
		<select name="field" aria-label="Where to search">
			${Object.entries(xu).map(([c,a])=>f`<option value=${c}>${a}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${c=>n(c.currentTarget.value)}
			onFocus=${()=>l(!0)} onBlur=${()=>l(!1)} />
		<datalist id="queues">${s.data?.queues.map(c=>f`<option value=${c.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var gm=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function _m({results:e,state:t="",narrowed:n}){let{jobs:o,searching:l,
cursor:s,scanned:r,total:c,requests:a,problem:u}=e,$=[{title:"Job",cell:_=>f`<${bm} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>f`<a class="quiet" href=${Ie({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Ho(_)?`${_.attempts}/${Ho(_)}`:_.attempts},{title:gm.get(t)??"When",style:"number w7 muted",cell:_=>f`<${ht} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},St()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>f`<${ss} job=${_} inRow />`}],g=a>0&&s!==null,p=n?`${ie(o.length,"job")} found in ${z(r)} of ${z(Math.
max(c,r))}`:`${z(o.length)} of ${z(c)}`;return f`<${X}>
		${u&&(pt(u).status===404?f`<${ae} title="No queue has this name">
				Look in <a href=${Ie({queue:""})}>all queues</a>, or see <a href=${D("queues")}>their names</a>.
			<//>`:f`<${ve} tone="bad">${we(u.message)}<//>`)}
		${n&&g&&f`<div class="searching" role="status">
			<span>${l?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(r/(c||1),1)}></progress>
			<button class="small" onClick=${l?e.stop:e.more}>
				${l?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&f`
			<${Xe} label="Jobs" columns=${$} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?p:ie(o.length,"job")}</span>
				${g&&f`
					<button aria-disabled=${l} onClick=${()=>l||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${a===0&&!u&&f`<div class="loading"></div>`}
		${o.length===0&&s===null&&f`<${ym} state=${t} narrowed=${n} />`}
	<//>`}function bm({job:e,withState:t}){let n=Ft(()=>Fa(e.payload),[e.payload]);return f`<div class="with-badge">
			<a class="row" href=${At(e)}>${e.name?f`<${rn} name=${e.name} />`:e.id}</a>
			${t&&f`<${ct} tone=${ls[e.state]}>${so[e.state]}<//>`}
			${e.stopping&&f`<${ct} tone="warn">Stopping<//>`}
		</div>
		${n&&f`<p class="arguments">${n}</p>`}
		${e.reason&&e.state!=="completed"&&f`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${qn(e.reason)}</p>
		`}`}var wm=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function ym({state:e,narrowed:t}){if(t)return f`<${ae} title="No job matches">
			${e?f`Remove a filter, or <a href=${Ie({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=wm.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return f`<${ae} title=${n}>${o}<//>`}function Tu({params:{prefix:e,from:t},overview:n}){return n.locks?f`<${de} title="Locks"><${Kt} label="Name begins with" param="prefix" value=${e} /><//>
		<${vm} />
		<${km} prefix=${e} from=${t} />`:f`<${de} title="Locks" />
			<${X}>
				<${ae} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${D("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Mu=.9;function vm(){let{data:e}=K("kv",He);if(!e)return f`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:l,totals:s}=e,r=Object.entries({locks:t,values:n}).map(
([a,u])=>({name:a,share:Math.max(u.keys/o.keys,u.bytes/o.bytes),note:`${ln(u.bytes)} of ${ln(o.bytes)}`})),c=`of at most ${oo(o.keys)}`;return f`${r.map(({name:a,share:u})=>u>=Mu&&f`<${ve} tone="warn">
			<b>The space for ${a} is ${hr(u)} full.</b> Nothing is evicted: what does not fit is refused.
		<//>`)}
		<div class="figures">
			<${ye} label="Locks held" value=${z(t.keys)} note=${c} />
			<${ye} label="Waiters" value=${z(l)} note="on this node" />
			<${ye} label="Locks taken" value=${z(s.acquired)}
				note="so far; ${oo(s.forced)} freed by force" />
			<${ye} label="Values" value=${z(n.keys)} note=${c} />
			${r.map(({name:a,share:u,note:$})=>f`<${ye} label="Used by ${a}" value=${hr(u)}
				note=${$} tone=${u>=Mu?"warn":void 0} />`)}
		</div>`}function km({prefix:e,from:t}){let n=K(Ne("locks",{prefix:e,cursor:t,limit:bt}),He),o=Fo();if(!n.data)return f`<${X}><${ce} of=${n} /><//>`;let{locks:l,cursor:s,now:r}=n.data,c=[{title:"Lock",
style:"lock",cell:({name:a})=>f`<${Mm} name=${a} />`},{title:"Holder",style:"holder",cell:({origin:a,node:u,owner:$})=>f`<${Tm} origin=${a} />
				<p class="muted" title="Owner ${$}">on <bdi>${o(u)}</bdi> as <bdi>${$}</bdi></p>`},ci("Held for","w7",({since:a})=>f`
			<time datetime=${a} title="Since ${jt(mt(a))}">${Ht(a)}</time>
		`),ci("Expires","w9",a=>f`<${Em} lock=${a} at=${r} />`),ci("Fence","w8 muted",({fence:a})=>f`<span title="Fencing number ${a}">${a}</span>`),St()&&{title:"Actions",style:"buttons w6",cell:a=>f`<${Cm} lock=${a} />`}];
return f`<div class="locks"><${X}>
		${l.length===0?f`<${xm} prefix=${e} paged=${!!(t||s)} />`:f`<${Xe} label="Locks" columns=${c} rows=${l}
				id=${a=>a.name} />`}
		${(t||s)&&f`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&f`<a class="button" href=${Ie({from:""})}>First</a>`}
				${s&&f`<a class="button" href=${Ie({from:s})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function ci(e,t,n){return{title:e,style:`number ${t}`,cell:o=>f`<p class="repeated">${e}</p>${n(o)}`}}function xm({prefix:e,paged:t}){return t?f`<${ae} title="No lock on this page">Those that were here have ended.<//>`:
e?f`<${ae} title="No lock has a name that begins so">
			Capitals count, and Laravel's names begin with the prefix of its cache.
			See <a href=${Ie({prefix:""})}>all locks</a>.
		<//>`:f`<${ae} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Sm=[["laravel_unique_job:","Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function Mm({name:e}){let[t,n]=Sm.find(([l])=>e.includes(
l))??[];if(!t)return f`<bdi>${Ts(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return f`<bdi><span class="muted">${Ts(o)}</span>${Ts(e.slice(o.length))}</bdi>
		<a class="tag" href=${Ie({prefix:o,from:""})}>${n}</a>`}function Ts(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>f`${t}<wbr />`)}function Tm({origin:e}){if(!e)return f`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,l=t==="job"?At(e):t==="schedule"&&D("schedule",{name:n}),s=f`<${rn} name=${n||o} />`;return f`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${l?f`<a href=${l}>${s}</a>`:s}
	</div>`}function Em({lock:{expires_in:e,tied:t},at:n}){let o=mt(n)+(e??0),l=o-lo()<1?"now":`in ${Rn(o-lo())}`;return f`${e===null?"never":f`<span title=${jt(o)}>${l}</span>`}
		${t&&f`<p class="muted">ends with attempt</p>`}`}function Cm({lock:{name:e,owner:t,fence:n}}){let o=async()=>{let s=await gt("POST","locks/force-release",{name:e,fence:n});return s.ok?{text:"Release\
d the lock."}:s.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},l=f`<b><bdi>${Ts(e)}</bdi></b> is held by <bdi>${t}</bdi>, who is neither stopped nor
		told. Another can take the lock at once, so the work that it guards may run twice at the same time.`;return f`<${sn} verb="Release" of=${e} style="small" act=${o} ask=${["Release this lock?",l]} />`}var Pm=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Eu=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Cu=e=>K(Ne("history/names",{range:e}),Ze*2),Pu=(e,t)=>t?_t(e.done*60/t):
Fe,Au=({done:e,failed:t})=>t?`${_t(Math.round(t*1e3/(e+t))/10)}%`:Fe;function Nu({params:e,overview:t}){let n=Mn(e),o=Cu(n),l=Pm.find(_=>_===e.order)??"done",s=Ro(e),{rows:r=[],other:c=null,seconds:a=0}=o.
data??{},u=r.filter(_=>Xl(_.name||_.queue,e.match)).sort((_,k)=>(k[l]??-1)-(_[l]??-1));c&&!e.match&&u.push(c);let $=(_,k,S)=>({title:_,order:k,style:`number w7 ${S}`,cell:P=>Ue(P[k])}),g=[{title:"Name",
cell:_=>_===c?f`<span class="muted">All others</span>`:f`<a class="row"
						href=${D("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?f`<${rn} name=${_.name} />`:f`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>z(_.done)},{title:"A minute",style:"number w6 large",cell:_=>Pu(_,a)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===c?z(_.
failed):f`<${Oo} n=${_.failed} tone="bad" label="failed"
					href=${D("jobs",{state:"failed",...Eu(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Au},$("Wait p50","wait_p50","large"),$("Wait p95","wait_p95","medium"),$("Run p50","run_p50","me\
dium"),$("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return f`<${de} title="Names">
			<${Kt} label="Find a name" value=${e.match} />
			<${Tn} range=${n} />
		<//>
		${!t.names&&f`<${ve} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${X}>
			${!o.data&&f`<${ce} of=${o} />`}
			${o.data&&u.length===0&&f`<${ae} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${u.length>0&&f`
				<${Xe} label="Names" columns=${g} order=${l} rows=${u.slice(s,s+bt)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${qo} from=${s} total=${u.length} />
			`}
		<//>`}function Lu({params:e}){let{name:t="",queue:n=""}=e,o=Eu(e),l=Mn(e),s=Zo(l,o),r=Fn(o),{data:c}=Cu(l),a=c?.rows.find($=>$.name===t&&(t||$.queue===n)),u=["Names",D("names",{range:e.range})];return f`<${de} title=${t||
`Unnamed in ${n}`} above=${u}>
			<a class="button" href=${D("jobs",o)}>Show its jobs</a>
			<${Tn} range=${l} />
		<//>
		<div class="figures">
			<${ye} label="Done" value=${a?z(a.done):Fe}
				note="${a&&c?Pu(a,c.seconds):0} a minute"
				href=${D("jobs",{state:"completed",...o})} />
			<${ye} label="Failed" value=${a?z(a.failed):Fe}
				note=${a?.failed?`${Au(a)} of those that ended`:`in the last ${l}`}
				tone=${a?.failed?"bad":void 0} href=${D("jobs",{state:"failed",...o})} />
			<${ye} label="Wait p50" value=${Ue(a?.wait_p50??null)} note="half start sooner" />
			<${ye} label="Wait p95" value=${Ue(a?.wait_p95??null)} note="1 in 20 waits longer" />
			<${ye} label="Run p50" value=${Ue(a?.run_p50??null)} note="half are quicker" />
			<${ye} label="Run p95" value=${Ue(a?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Xo} history=${s} backlog=${!1} />
		<${el} history=${s} />
		<${Hn} polled=${r} filter=${o} />`}var Am=4;function Du({overview:e}){let t=K("doctor",at),n=K("notices",at),[o,l]=ne(!1),s=Nm(e,n.data?.open??[],t.data?.findings??[]),r=s.filter(({tone:k})=>k!=="calm"),c=Math.min(Math.max(r.length,2),
Am),a=r[0]?.tone??"good",u=r.length?`${ie(r.length,"thing needs","things need")} attention`:"All is well",$=ie(e.nodes.total,"node"),g=ie(e.queues.total,"queue"),p=ie(e.processes.total,"worker process",
"worker processes"),_=(o?s:s.slice(0,c)).map(({tone:k,text:S,advice:P,href:A})=>f`<li class=${k}>
		<p>${A?f`<a href=${A}>${S}</a>`:f`<b>${S}</b>`} <span class="muted">${P}</span></p>
	</li>`);return f`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${Nt} name=${a} />${u}</h2>
			<div class="aside">${$} · ${g} · ${p}</div>
		</header>
		${s.length>0&&f`<ul>${_}</ul>`}
		${s.length>c&&f`<footer>
			<button class="link" onClick=${()=>l(!o)}>
				${o?"Show fewer":`Show ${s.length-c} more`}
			</button>
		</footer>`}
	</section>`}function Nm(e,t,n){let o=[...Lm(e),...Om(e,t),...Dm(e.notes,n)],l=["bad","warn","calm"];return o.sort((s,r)=>l.indexOf(s.tone)-l.indexOf(r.tone))}function*Lm({nodes:e,ready:t,reason:n,names:o}){
let l=D("cluster");e.leader?t||(yield{tone:"bad",href:l,text:"This node is not ready.",advice:we(n)}):yield{tone:"bad",href:l,text:"The cluster has no leader.",advice:"Nothing can change until most of\
 its voters are up."};let s=e.leader?"The others go on without it. Start it again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:l,text:`Node ${r} is down.`,advice:s};for(let r of o?
e.silent:[])yield{tone:"warn",href:l,text:`Node ${r} does not answer.`,advice:"It may hang, or be overloaded."}}function*Om({unserved:e,schedules:t,queues:n,jobs:o},l){for(let s of e)yield{tone:"warn",
href:D("queue",{name:s}),text:`No worker takes the jobs of ${s}.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let s of t.failing)yield{tone:"warn",href:D("schedule",{name:s}),
text:`The schedule ${s} is failing.`,advice:"Its runs show why."};for(let{kind:s,subject:r,text:c}of l){let a={tone:"warn",text:we(c)};if(s==="wait"&&!e.includes(r))yield{...a,href:D(r?"queue":"queues",
{name:r}),advice:"Give its worker more processes, or look for slow jobs."};else if(s==="failures")yield{...a,href:D("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, then retry them.":
"None of them is left."};else if(s==="schedule_missed"){let u=D(r?"schedule":"schedules",{name:r});yield{...a,href:u,advice:"Run it now, if it is still needed."}}}if(o.failed>0){let s=`${ie(o.failed,"\
job has","jobs have")} failed.`;yield{tone:"warn",href:D("jobs",{state:"failed"}),text:s,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[s]=n.paused;yield{tone:"calm",href:D(
"queue",{name:s}),text:`The queue ${s} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let s=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{
tone:"calm",href:D("queues"),text:`${ie(n.paused_total,"queue")} are paused:`,advice:s}}}var Ou=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;function*Dm(e,t){for(let{check:n,
level:o,text:l,advice:s}of t)if(!(o==="ok"||/^queues?\b/.test(n))&&!(Ou.test(l)||s==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:we(l),advice:we(s)};else{let r=`${n[0].
toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${l}. ${we(s)}`}}for(let n of e.filter(o=>!Ou.test(o))){let[,o=n,l=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(s=>s.
text.startsWith(o)&&s.text!==n)||(yield{tone:"warn",text:we(o),advice:we(l)})}}function Ru({params:e,overview:t}){let n=Mn(e),o=Zo(n),l=K(n==="hour"?"":"history?range=hour",He*5),s=o.data?.step===10?o.data:l.data,r=K("queues?order=load&limit=6",He*2),c=Fn({}),{jobs:a,oldest:u,processes:$}=t;
return f`<${de} title="Overview"><${Tn} range=${n} /><//>
		<${Du} overview=${t} />
		<div class="figures">
			<${ye} label="In" value=${_t(ks(s,"pushed"))}
				note="jobs a minute" href=${D("names")} />
			<${ye} label="Done" value=${_t(ks(s,"done"))}
				note="jobs a minute" href=${D("jobs",{state:"completed"})} />
			<${ye} label="Ready" value=${z(a.ready)}
				note="and ${z(a.delayed)} delayed" href=${D("jobs",{state:"ready"})} />
			<${ye} label="Oldest wait" value=${u?Ht(u.since):Fe}
				note=${u?`in ${u.queue}`:a.ready?"paused queues do not count":"no job waits"}
				href=${u?D("queue",{name:u.queue}):D("queues")} />
			<${ye} label="Running" value=${z(a.reserved)}
				note="on ${ie($.total,"process","processes")}" href=${D("workers")} />
			<${ye} label="Failed" value=${z(a.failed)} tone=${a.failed?"bad":void 0}
				note="${_t(ks(s,"failed"))} more a minute" href=${D("jobs",{state:"failed"})} />
		</div>
		<${Xo} history=${o} />
		<div class="halves">
			<${Hn} polled=${c} />
			<${X} title="Fullest queues" aside=${f`<a href=${D("queues")}>All queues</a>`}>
				${!r.data&&f`<${ce} of=${r} />`}
				${r.data?.total===0&&f`<${ii} />`}
				${!!r.data?.total&&f`
					<${ai} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${el} history=${o} />`}var qu=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Fu({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n}`}var ui=e=>!!(e.failing_since||e.refused||e.uncomputable);function Hu({
schedule:e}){return e.paused?f`<${ct} tone="warn">Paused<//>`:ui(e)&&f`<${ct} tone="bad">Failing<//>`}function ju({schedule:{name:e,queue:t,paused:n},style:o}){return f`<${sn} verb="Run now" of=${e} act=${async()=>{
let{id:s}=await gt("POST",Je("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:At({queue:t,id:s})}}} style=${o??"primary"} />
		<${ml} kind="schedules" name=${e} paused=${n} style=${o} />`}function Iu({upcoming:e,name:t}){let n=e?.schedules.find(s=>s.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${ie(n.count,
"run")} in the next 24 hours`,l=[...n.quarters].map((s,r)=>s==="1"?`M${r} 0h1v1h-1z`:"").join("");return f`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${l} />
	</svg>`}function Wu({upcoming:e}){let t=e?[32,64].map(n=>pl(e.from+n*e.step)):[];return f`<span class="hours">${["Now",...t,"+24 h"].map(n=>f`<span>${n}</span>`)}</span>`}function zu({params:e}){let t=K(
"schedules",Ze),n=K("schedules/upcoming",at*4),o=Ro(e),l=(t.data?.schedules??[]).filter(a=>Xl(a.name,e.match)).sort((a,u)=>Number(ui(u))-Number(ui(a))),r=[{title:"Schedule",cell:a=>f`<div class="with-badge">
					<a class="row" href=${D("schedule",{name:a.name})}>${a.name}</a>
					<${Hu} schedule=${a} />
				</div>
				<p class="arguments">${Fu(a)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:a})=>{let[u,$]=qu.get(a?.outcome??"")??[Fe,"faint"];return f`<span class=${$}>${u}</span>
			${a&&f`<p class="muted"><${ht} at=${a.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:a=>f`<${ht} at=${a.next_at} />`},{title:f`<${Wu} upcoming=${n.data} />`,style:"quarter medium",cell:a=>f`<${Iu} upcoming=${n.
data} name=${a.name} />`},St()&&{title:"Actions",style:"buttons w11 medium",cell:a=>f`<${ju} schedule=${a} style="small" />`}],c=e.match?"No schedule has such a name":"No schedules yet";return f`<${de} title="Schedules"><${Kt} label="Find a schedule" value=${e.
match} /><//>
		<${X}>
			${!t.data&&f`<${ce} of=${t} />`}
			${t.data&&l.length===0&&f`<${ae} title=${c}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${l.length>0&&f`
				<${Xe} label="Schedules" columns=${r} rows=${l.slice(o,o+bt)}
					id=${a=>a.name} />
				<${qo} from=${o} total=${l.length} />
			`}
		<//>`}function Bu({params:{name:e=""}}){let t=K("schedules",Ze),n=K(Je("schedules",e,"history"),He*2),o=K(`${Je("schedules",e,"next")}?limit=5`,Ze),l=K("schedules/upcoming",at*4),s=Fo(),r=t.data?.schedules.
find(p=>p.name===e),c=r&&f`<${Hu} schedule=${r} />`,a=f`<${de} title=${e} above=${["Schedules",D("schedules")]} badge=${c}>
		${r&&f`<${ju} schedule=${r} />`}
	<//>`;if(!r)return f`${a}<${ce} of=${t.data?n:t} />`;let u=n.data?.runs,$=[["Rule",f`<code>${Fu(r)}</code>`],["Queue",f`<a href=${D("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",z(r.fired)],["Fa\
iled",r.failed>0&&z(r.failed)],["Failing since",r.failing_since&&jt(mt(r.failing_since))],["Skipped",r.skipped>0&&`${z(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${z(r.missed)}\
, the last ${Kl(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(p=>[jt(mt(p)),f`<${ht} at=${p} />`])??[];return f`${a}
		${(r.refused||r.uncomputable)&&f`<${ve} tone="bad">${we(r.refused||r.uncomputable)}<//>`}
		<div class="job">
			<${X} title="Runs">
				${!u&&f`<${ce} of=${n} />`}
				${u?.length===0&&f`<${ae} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!u?.length&&f`<ol class="timeline">
					${u.map((p,_)=>f`
						<${Rm} key=${p.job} run=${p} queue=${r.queue} nameOf=${s} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${X} title="Details"><${kn} rows=${$} /><//>
				<${X} title="The next 24 hours">
					<div class="inside">
						<${Iu} upcoming=${l.data} name=${e} />
						<${Wu} upcoming=${l.data} />
					</div>
					<${kn} rows=${g} />
					${o.data?.next.length===0&&f`<${ae} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function Rm({run:e,queue:t,open:n,nameOf:o}){let[l,s]=qu.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,c=[e.ended_at&&`after ${Ue(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return f`<li class="event-${s}">
		<header>
			<h3>
				<a class="row" href=${At({queue:t,id:e.job})}>${l}</a>${" "}
				<span class="muted">${c.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&f`<span class="muted">${jt(mt(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&f`<${rs} text=${e.reason||e.cut_off} open=${n} />`}
		<${Er} text=${e.output} open=${n} />
	</li>`}function Vu({address:{view:e,params:t},onDone:n}){let[o,l]=ne({busy:!1,refusal:""});async function s(c){l({busy:!0,refusal:""});try{await ha(c),await n(),e==="sign-in"&&no(D(""))}catch(a){l({busy:!1,refusal:we(
pt(a).message)})}}Be(()=>{e!=="sign-in"||!t.code||(no(D("sign-in")),s({code:t.code}))},[t.code]);function r(c){c.preventDefault();let a=new FormData(c.target).get("token");o.busy||s({token:String(a).trim()})}
return f`<main class="alone" aria-busy=${o.busy}>
		<img src=${yr} alt="" width="36" height="36" />
		<${de} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&f`<${ve} tone="bad">${o.refusal}<//>`}</div>
		${Ae.tokens&&f`<form onSubmit=${r}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ae.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ae.tokens&&f`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Gl()&&!o.busy&&f`<p><a href=${D("")}>Go on as ${Ae.name}</a></p>`}
	</main>`}var tl=e=>e.max_processes>e.processes;function Uu(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(tl):[]}function Gu({scaling:e,range:t}){let n=K(Ne("history/processes",{range:t}),t==="hour"?Ze*2:at),{data:o}=n;return o?f`<div class="plots">
		${e.map(l=>f`<${qm} key=${l.host} of=${l} history=${o} />`)}
	</div>`:f`<div class="plots absent"><${ce} of=${n} /></div>`}function qm({of:{host:e,title:t,processes:n,max_processes:o},history:l}){let s=Ft(()=>{let c=l.hosts.find(({name:g})=>g===e);if(!c)return;
let a=ri(c.processes,c.processes.length),u=c.processes.map((g,p)=>l.from+p*l.step).slice(a),$=[{label:"Processes",colour:"accent",values:c.processes.slice(a),filled:!0},{label:"Busy",colour:"good",values:c.
busy.slice(a)},{label:"Least",colour:"faint",values:u.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:u.map(()=>o),dashed:!0}];return{times:u,lines:$}},[l,n,o]),r=c=>Number.isInteger(c)?String(
c):"";return s&&f`<${mo} ...${s} title=${t} marks=${l.marks} format=${_t} tick=${r} />`}function Ju({params:e}){let t=K("nodes",He),n=t.data?.nodes,o=Uu(n?.find(s=>s.self)?.report),l=Mn(e);return f`<${de} title="Workers">${o.length>0&&f`<${Tn} range=${l} />`}<//>
		${!n&&f`<${ce} of=${t} />`}
		${n?.map(s=>f`
			${n.length>1&&f`<h2 class="part">${hl(s)}</h2>`}
			${s.self&&o.length>0&&f`<${Gu} scaling=${o} range=${l} />`}
			<${Fm} key=${s.id} node=${s} />
		`)}`}function Fm({node:e}){let{report:t}=e;if(!t)return f`<${ve} tone=${e.up?"warn":"bad"}>
			${e.up?we(e.error):`Node ${hl(e)} is down.`}
		<//>`;let n=t.workers.filter(l=>l.processes>0),o=t.workers.filter(l=>l.processes===0).flatMap(l=>l.list);return f`
		${n.length===0&&f`<${X}>
			<${ae} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(l=>f`<${jm} key=${l.name} worker=${l} />`)}
		</div>
		<${Wm} report=${t} />
		${o.length>0&&f`<${X} title="Runs of schedules, and processes from outside">
			<${Qu} label="Other processes" list=${o} />
		<//>`}
	`}var Hm=new Map([["waiting","Free"],["starting","Starting"],["draining","Finishing"],["running","Busy"]]);function Qu({label:e,list:t}){return f`<${Xe} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:l})=>l||Fe},{title:"Job",cell:({job:l,state:s})=>l?f`<div class="with-badge">
					<a class="row" href=${At(l)}>
						${l.name?f`<${rn} name=${l.name} />`:`${l.id} of ${l.queue}`}
					</a>
					${l.attempt>1&&f`<${ct} tone="warn">Attempt ${l.attempt}<//>`}
				</div>`:f`<span class="muted">${Hm.get(s)??s}</span>`},{title:"For",style:"number w6",cell:({job:l})=>l&&Ht(l.since)}]} rows=${t} id=${l=>`${l.pid} ${t.indexOf(l)}`} />`}function jm({worker:e}){let t=f`${e.
name} ${e.stalled&&f`<${ct} tone="bad">Stalled<//>`}`,n=Math.max(e.processes,e.list.length),o=tl(e)?` \xB7 ${Ku(e)} processes`:"";return f`<${X} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(l=>f`<a class="tag" href=${D("queue",{name:l})}>${l}</a>`)}
			${e.queues.length>12&&f`
				<span class="muted">and ${ie(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${Qu} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&f`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ht} at=${e.last_error_at} />: ${qn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var Ku=e=>tl(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,Im=e=>tl(e)?e.current_processes:e.processes;function Wm({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.crashes},o=[...e.mode?[n]:[],...t.map(s=>({...s,name:`Pool ${s.name}`}))],l=[{title:"Pages and pools",cell:s=>s.name},{title:"Busy",style:"\
number w6",cell:s=>`${s.running} of ${Im(s)}`},o.some(tl)&&{title:"Processes",style:"number w7 small",cell:Ku},{title:"Waiting",style:"number w6",cell:s=>z(s.queued)},{title:"Served",style:"number w8 \
small",cell:s=>z(s.done)},{title:"Failed",style:"number w6 small",cell:s=>z(s.failed)}];return o.length>0&&f`<${X}>
		<${Xe} label="Pages and pools" columns=${l} rows=${o}
			id=${s=>s.name} />
	<//>`}var zm=new Map([["",[Ru,""]],["queues",[wu,"queues"]],["queue",[yu,"queues","name"]],["jobs",[Su,"jobs"]],["job",[Wa,"jobs","queue","id"]],["names",[Nu,"names"]],["name",[Lu,"names","name","queue"]],[
"batches",[La,"batches"]],["schedules",[zu,"schedules"]],["schedule",[Bu,"schedules","name"]],["locks",[Tu,"locks"]],["workers",[Ju,"workers"]],["channels",[Oa,"channels"]],["cluster",[Da,"cluster"]]]);
function Bm(){let e=ga(),[t,n]=ne({}),o=Pe(!1);async function l(){if(!o.current){o.current=!0;try{n({data:await dr()})}catch(s){let r=pt(s);n(c=>({data:[401,403].includes(r.status)?void 0:c.data,problem:r})),
setTimeout(l,Ze)}o.current=!1}}return Be(()=>{l(),to.addEventListener("refused",l),addEventListener("storage",l)},[]),t.data?!Gl()||e.view==="sign-in"?f`<${Vu} address=${e} onDone=${l} />`:f`<${Vm} address=${e} onSignOut=${l} />`:
f`<main class="alone" aria-busy=${!t.problem}><${ce} of=${t} /></main>`}function Vm({address:{view:e,params:t},onSignOut:n}){let o=K("overview",He),{data:l,problem:s}=o;Be(()=>l&&_a(l.at),[l]),ya(),Km();
let[r,c,...a]=zm.get(e)??[Ym,"none"],u=JSON.stringify([e,a.map(_=>t[_])]),$=Gm(u),g=l&&!s&&!l.nodes.leader&&e!==""&&e!=="cluster",p=l?f`<${Um} key=${u}><${r} params=${t} overview=${l} /><//>`:f`<${ce} of=${o} />`;
return f`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${Ea} entry=${c} overview=${l} away=${!!s} onSignOut=${n} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${l&&s&&f`<${ve} tone="bad">
					<b>${we(s.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${g&&f`<${ve} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${p}
		</main>
		<${Ma} />`}function Um({children:e}){let[t]=da(n=>reportError(n));return t?f`<${ve} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Gm(e){let t=Pe(null),n=Pe(!0);return Be(()=>{!n.current&&!t.current?.contains(document.activeElement)&&t.current?.focus({preventScroll:!0});let o=n.current?void 0:Jm(history.state?.top??
0);return n.current=!1,o},[e]),t}function Jm(e){let t=()=>{scrollTo(0,e),scrollY>=e-1&&n.disconnect()},n=new ResizeObserver(t),o=()=>n.disconnect();return n.observe(document.body),t(),setTimeout(o,He),
o}function Qm({target:e}){e instanceof Element&&e.closest("a")&&history.replaceState({top:scrollY},"")}function Km(){Pt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.
key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),
Ql(D("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("keydown",t)},[])}function Ym(){return f`<${de} title="Not found" />
		<${X}><${ae} title="No view has this address">Begin at <a href=${D("")}>the overview</a>.<//><//>`}addEventListener("click",Qm);document.body.replaceChildren();na(f`<${Bm} />`,document.body);
