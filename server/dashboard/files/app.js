var Ql,Ce,ta,Qf,qn,Yi,na,oa,lr,Bl,ml,la,ir,sr,rr,Kf,Ul={},Gl=[],Yf=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Kl=Array.isArray;function kn(e,t){for(var n in t)e[n]=t[n];return e}
function ar(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function cr(e,t,n){var o,l,s,r={};for(s in t)s=="key"?o=t[s]:s=="ref"?l=t[s]:r[s]=t[s];if(arguments.length>2&&(r.children=arguments.length>3?
Ql.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(s in e.defaultProps)r[s]===void 0&&(r[s]=e.defaultProps[s]);return zl(e,r,o,l,null)}function zl(e,t,n,o,l){var s={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:l??++ta,__i:-1,__u:0};return l==null&&Ce.vnode!=null&&Ce.vnode(s),s}function Yl(e){return e.children}function Vl(e,t){this.props=e,this.context=t}function to(e,t){if(t==null)return e.__?to(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?to(e):null}function Zf(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],l=[],s=kn({},t);s.__v=t.__v+1,Ce.vnode&&Ce.vnode(s),ur(e.__P,s,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??to(t),!!(32&t.__u),l),s.__v=t.__v,s.__.__k[s.__i]=s,ca(o,s,l),t.__e=t.__=null,s.__e!=n&&sa(s)}}function sa(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),sa(e)}function Zi(e){(!e.__d&&(e.__d=!0)&&qn.push(e)&&!Jl.__r++||Yi!=Ce.debounceRendering)&&((Yi=Ce.debounceRendering)||na)(Jl)}function Jl(){
try{for(var e,t=1;qn.length;)qn.length>t&&qn.sort(oa),e=qn.shift(),t=qn.length,Zf(e)}finally{qn.length=Jl.__r=0}}function ra(e,t,n,o,l,s,r,a,c,f,h){var g,p,_,v,S,C,P=o&&o.__k||Gl,y=t.length;for(c=Xf(n,
t,P,c,y),g=0;g<y;g++)(_=n.__k[g])!=null&&(p=_.__i!=-1&&P[_.__i]||Ul,_.__i=g,C=ur(e,_,p,l,s,r,a,c,f,h),v=_.__e,_.ref&&p.ref!=_.ref&&(p.ref&&fr(p.ref,null,_),h.push(_.ref,_.__c||v,_)),S==null&&v!=null&&
(S=v),4&_.__u?(c=ia(_,c,e),p.__e&&(p.__e=null)):typeof _.type=="function"&&C!==void 0?c=C:v&&(c=v.nextSibling),_.__u&=-7);return n.__e=S,c}function Xf(e,t,n,o,l){var s,r,a,c,f,h=n.length,g=h,p=0;for(e.
__k=new Array(l),s=0;s<l;s++)(r=t[s])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[s]=zl(null,r,null,null,
null):Kl(r)?r=e.__k[s]=zl(Yl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[s]=zl(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[s]=r,c=s+p,r.__=e,r.__b=e.__b+1,a=null,(f=r.__i=
ed(r,n,c,g))!=-1&&(g--,(a=n[f])&&(a.__u|=2)),a==null||a.__v==null?(f==-1&&(l>h?p--:l<h&&p++),typeof r.type!="function"&&(r.__u|=4)):f!=c&&(f==c-1?p--:f==c+1?p++:(f>c?p--:p++,r.__u|=4))):e.__k[s]=null;
if(g)for(s=0;s<h;s++)(a=n[s])!=null&&(2&a.__u)==0&&(a.__e==o&&(o=to(a)),fa(a,a));return o}function ia(e,t,n){var o,l;if(typeof e.type=="function"){for(o=e.__k,l=0;o&&l<o.length;l++)o[l]&&(o[l].__=e,t=
ia(o[l],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=to(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function ed(e,t,n,o){var l,s,r,a=e.key,c=e.type,f=t[n],h=f!=null&&(2&f.__u)==0;if(f===null&&a==null||h&&a==f.key&&c==f.type)return n;if(o>(h?1:0)){for(l=n-1,s=n+1;l>=0||s<t.length;)if((f=t[r=l>=0?l--:
s++])!=null&&(2&f.__u)==0&&a==f.key&&c==f.type)return r}return-1}function Xi(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Yf.test(t)?n:n+"px"}function jl(e,t,n,o,l){var s,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Xi(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Xi(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")s=t!=(t=t.replace(la,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+s]=n,n?o?n[ml]=o[ml]:(n[ml]=ir,e.addEventListener(t,s?rr:
sr,s)):e.removeEventListener(t,s?rr:sr,s);else{if(l=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function ea(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Bl]==null)t[Bl]=ir++;else if(t[Bl]<n[ml])return;return n(Ce.event?Ce.event(t):t)}}}function ur(e,t,n,o,l,s,r,a,c,f){
var h,g,p,_,v,S,C,P,y,D,T,G,O,L,H,ee,V=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),s=[a=t.__e=n.__e]),(h=Ce.__b)&&h(t);e:if(typeof V=="function"){g=r.length;try{if(y=t.props,
D=V.prototype&&V.prototype.render,T=(h=V.contextType)&&o[h.__c],G=h?T?T.props.value:h.__:o,n.__c?P=(p=t.__c=n.__c).__=p.__E:(D?t.__c=p=new V(y,G):(t.__c=p=new Vl(y,G),p.constructor=V,p.render=nd),T&&T.
sub(p),p.state||(p.state={}),p.__n=o,_=p.__d=!0,p.__h=[],p._sb=[]),D&&p.__s==null&&(p.__s=p.state),D&&V.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=kn({},p.__s)),kn(p.__s,V.getDerivedStateFromProps(
y,p.__s))),v=p.props,S=p.state,p.__v=t,_)D&&V.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),D&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(D&&
V.getDerivedStateFromProps==null&&y!==v&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(y,G),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(y,p.__s,G)===!1){
t.__v!=n.__v&&(p.props=y,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),Gl.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&r.push(p),a=to(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(y,p.__s,G),D&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(v,S,C)})}if(p.context=G,p.props=y,p.__P=e,p.__e=!1,O=Ce.__r,L=0,D)p.state=p.__s,p.__d=!1,
O&&O(t),h=p.render(p.props,p.state,p.context),Gl.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,O&&O(t),h=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++L<25);p.state=p.__s,p.getChildContext!=
null&&(o=kn(kn({},o),p.getChildContext())),D&&!_&&p.getSnapshotBeforeUpdate!=null&&(C=p.getSnapshotBeforeUpdate(v,S)),H=h!=null&&h.type===Yl&&h.key==null?ua(h.props.children):h,a=ra(e,Kl(H)?H:[H],t,n,
o,l,s,r,a,c,f),p.base=t.__e,t.__u&=-161,p.__h.length&&r.push(p),P&&(p.__E=p.__=null)}catch(E){if(r.length=g,t.__v=null,c||s!=null){if(E.then){for(t.__u|=c?160:128;a&&a.nodeType==8&&a.nextSibling;)a=a.
nextSibling;s!=null&&(s[s.indexOf(a)]=null),t.__e=a}else if(s!=null)for(ee=s.length;ee--;)ar(s[ee])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||aa(t),Ce.__e(E,t,n)}}else s==null&&t.__v==n.
__v?(t.__k=n.__k,t.__e=n.__e):a=t.__e=td(n.__e,t,n,o,l,s,r,c,f);return(h=Ce.diffed)&&h(t),128&t.__u?void 0:a}function aa(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(aa))}function ca(e,t,n){for(var o=0;o<
n.length;o++)fr(n[o],n[++o],n[++o]);Ce.__c&&Ce.__c(t,e),e.some(function(l){try{e=l.__h,l.__h=[],e.some(function(s){s.call(l)})}catch(s){Ce.__e(s,l.__v)}})}function ua(e){return typeof e!="object"||e==
null||e.__b>0?e:Kl(e)?e.map(ua):e.constructor!==void 0?null:kn({},e)}function td(e,t,n,o,l,s,r,a,c){var f,h,g,p,_,v,S,C=n.props||Ul,P=t.props,y=t.type;if(y=="svg"?l="http://www.w3.org/2000/svg":y=="ma\
th"?l="http://www.w3.org/1998/Math/MathML":l||(l="http://www.w3.org/1999/xhtml"),s!=null){for(f=0;f<s.length;f++)if((_=s[f])&&"setAttribute"in _==!!y&&(y?_.localName==y:_.nodeType==3)){e=_,s[f]=null;break}}
if(e==null){if(y==null)return document.createTextNode(P);e=document.createElementNS(l,y,P.is&&P),a&&(Ce.__m&&Ce.__m(t,s),a=!1),s=null}if(y==null)C===P||a&&e.data==P||(e.data=P);else{if(s=y=="textarea"&&
P.defaultValue!=null?null:s&&Ql.call(e.childNodes),!a&&s!=null)for(C={},f=0;f<e.attributes.length;f++)C[(_=e.attributes[f]).name]=_.value;for(f in C)_=C[f],f=="dangerouslySetInnerHTML"?g=_:f=="childre\
n"||f in P||f=="value"&&"defaultValue"in P||f=="checked"&&"defaultChecked"in P||jl(e,f,null,_,l);for(f in P)_=P[f],f=="children"?p=_:f=="dangerouslySetInnerHTML"?h=_:f=="value"?v=_:f=="checked"?S=_:a&&
typeof _!="function"||C[f]===_||jl(e,f,_,C[f],l);if(h)a||g&&(h.__html==g.__html||h.__html==e.innerHTML)||(e.innerHTML=h.__html),t.__k=[];else if(g&&(e.innerHTML=""),ra(t.type=="template"?e.content:e,Kl(
p)?p:[p],t,n,o,y=="foreignObject"?"http://www.w3.org/1999/xhtml":l,s,r,s?s[0]:n.__k&&to(n,0),a,c),s!=null)for(f=s.length;f--;)ar(s[f]);a&&y!="textarea"||(f="value",y=="progress"&&v==null?e.removeAttribute(
"value"):v!=null&&(v!==e[f]||y=="progress"&&!v||y=="option"&&v!=C[f])&&jl(e,f,v,C[f],l),f="checked",S!=null&&S!=e[f]&&jl(e,f,S,C[f],l))}return e}function fr(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(l){Ce.__e(l,n)}}function fa(e,t,n){var o,l;if(Ce.unmount&&Ce.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||fr(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(s){Ce.__e(s,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&fa(o[l],t,n||typeof e.type!="function");n||
ar(e.__e),e.__c=e.__=e.__e=void 0}function nd(e,t,n){return this.constructor(e,n)}function da(e,t,n){var o,l,s,r;t==document&&(t=document.documentElement),Ce.__&&Ce.__(e,t),l=(o=typeof n=="function")?
null:n&&n.__k||t.__k,s=[],r=[],ur(t,e=(!o&&n||t).__k=cr(Yl,null,[e]),l||Ul,Ul,t.namespaceURI,!o&&n?[n]:l?null:t.firstChild?Ql.call(t.childNodes):null,s,!o&&n?n:l?l.__e:t.firstChild,o,r),ca(s,e,r),e.props.
children=null}Ql=Gl.slice,Ce={__e:function(e,t,n,o){for(var l,s,r;t=t.__;)if((l=t.__c)&&!l.__)try{if((s=l.constructor)&&s.getDerivedStateFromError!=null&&(l.setState(s.getDerivedStateFromError(e)),r=l.__d),l.componentDidCatch!=
null&&(l.componentDidCatch(e,o||{}),r=l.__d),r)return l.__E=l}catch(a){e=a}throw e}},ta=0,Qf=function(e){return e!=null&&e.constructor===void 0},Vl.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=kn({},this.state),typeof e=="function"&&(e=e(kn({},n),this.props)),e&&kn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Zi(this))},Vl.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Zi(this))},Vl.prototype.render=Yl,qn=[],na=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,oa=function(e,t){return e.__v.
__b-t.__v.__b},Jl.__r=0,lr=Math.random().toString(8),Bl="__d"+lr,ml="__a"+lr,la=/(PointerCapture)$|Capture$/i,ir=0,sr=ea(!1),rr=ea(!0),Kf=0;var no,Fe,dr,pa,Xl=0,ya=[],Ge=Ce,ma=Ge.__b,ha=Ge.__r,$a=Ge.diffed,ga=Ge.__c,_a=Ge.unmount,ba=Ge.__;function hl(e,t){Ge.__h&&Ge.__h(Fe,e,Xl||t),Xl=0;var n=Fe.__H||(Fe.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function K(e){return Xl=1,od(xa,e)}function od(e,t,n){var o=hl(no++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):xa(void 0,t),function(a){var c=o.__N?o.__N[0]:o.__[0],f=o.t(c,a);c!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Fe,!Fe.__f)){var l=function(a,c,f){if(!o.__c.__H)return!0;var h=!1,g=o.__c.props!==a;if(o.__c.__H.__.some(function(_){if(_.__N){h=!0;var v=_.__[0];_.__=
_.__N,_.__N=void 0,v!==_.__[0]&&(g=!0)}}),s){var p=s.call(this,a,c,f);return h?p||g:p}return!h||g};Fe.__f=!0;var s=Fe.shouldComponentUpdate,r=Fe.componentWillUpdate;Fe.componentWillUpdate=function(a,c,f){
if(this.__e){var h=s;s=void 0,l(a,c,f),s=h}r&&r.call(this,a,c,f)},Fe.shouldComponentUpdate=l}return o.__N||o.__}function Ot(e,t){var n=hl(no++,3);!Ge.__s&&mr(n.__H,t)&&(n.__=e,n.u=t,Fe.__H.__h.push(n))}
function Ue(e,t){var n=hl(no++,4);!Ge.__s&&mr(n.__H,t)&&(n.__=e,n.u=t,Fe.__h.push(n))}function xe(e){return Xl=5,Wt(function(){return{current:e}},[])}function Wt(e,t){var n=hl(no++,7);return mr(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function va(e){var t=hl(no++,10),n=K();return t.__=e,Fe.componentDidCatch||(Fe.componentDidCatch=function(o,l){t.__&&t.__(o,l),n[1](o)}),[n[0],function(){n[1](void 0)}]}function ld(){for(var e;e=ya.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Zl),t.__h.some(pr),t.__h=[]}catch(n){t.__h=[],Ge.__e(n,e.__v)}}}Ge.__b=function(e){Fe=null,ma&&ma(e)},Ge.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),ba&&ba(e,t)},Ge.__r=function(e){ha&&ha(e),no=0;var t=(Fe=e.__c).__H;t&&(dr===Fe?(t.__h=[],Fe.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(Zl),t.__h.some(pr),t.__h=[],no=0)),dr=Fe},Ge.diffed=function(e){$a&&$a(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(ya.push(t)!==1&&pa===Ge.requestAnimationFrame||((pa=Ge.requestAnimationFrame)||
sd)(ld)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),dr=Fe=null},Ge.__c=function(e,t){t.some(function(n){try{n.__h.some(Zl),n.__h=n.__h.filter(function(o){return!o.__||pr(o)})}catch(o){t.
some(function(l){l.__h&&(l.__h=[])}),t=[],Ge.__e(o,n.__v)}}),ga&&ga(e,t)},Ge.unmount=function(e){_a&&_a(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{Zl(o)}catch(l){t=l}}),n.__H=void 0,t&&
Ge.__e(t,n.__v))};var wa=typeof requestAnimationFrame=="function";function sd(e){var t,n=function(){clearTimeout(o),wa&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);wa&&(t=requestAnimationFrame(
n))}function Zl(e){var t=Fe,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Fe=t}function pr(e){var t=Fe;e.__c=e.__(),Fe=t}function mr(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function xa(e,t){return typeof t=="function"?t(e):t}var ka=new URL("../../api/v1/",import.meta.url),hr=`pogod ${ka.pathname}`,rd=1e4,lo=new EventTarget,Ne={name:"",role:"",session:!1,tokens:!1},oo=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function ot(e){return e instanceof oo?e:new oo(0,String(e))}function ts(){return Ne.role==="read"||lt()}function lt(){return Ne.role==="operate"||Ne.role==="admin"}function ke(e,t){
let o=Object.entries(t).filter(([,l])=>l!==void 0&&l!=="").map(([l,s])=>`${l}=${encodeURIComponent(String(s))}`).join("&");return o?`${e}?${o}`:e}function ve(...e){return e.map(encodeURIComponent).join(
"/")}function Fn(e,t){let n=AbortSignal.timeout(rd);return $r("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Be(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await $r(e,t,o)}catch(l){
if(ot(l).status!==419)throw l;return await br(),$r(e,t,o)}}function Fo(){lo.dispatchEvent(new Event("change"))}async function $r(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new oo(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),l=gr();l&&o.set("Authorization",`Bearer ${l}`),e!=="GET"&&(o.set("Content-Type","application/json"),Ne.csrf_token&&o.
set("X-CSRF-TOKEN",Ne.csrf_token));let s;try{s=await fetch(new URL(t,ka),{...n,method:e,headers:o})}catch{let c=e==="GET"?"":" The change may have been made: look before you try again.";throw new oo(0,
`The node does not answer.${c}`)}let r=await s.json().catch(()=>{});if(s.ok&&(r!==void 0||s.status===204))return r;[401,403].includes(s.status)&&t!=="session"&&lo.dispatchEvent(new Event("refused"));let a=r?.
detail??r?.message??`The answer (${s.status}) is not one of pogod's.`;throw new oo(s.status,a,r?.count)}var es="";function gr(){try{return localStorage.getItem(hr)??es}catch{return es}}function _r(e){
es="";try{e?localStorage.setItem(hr,e):localStorage.removeItem(hr)}catch{es=e}}async function br(){let e=gr();try{Ne=await Fn("session")}catch(t){if(ot(t).status!==401||!e)throw t;gr()===e&&_r(""),Ne=
await Fn("session")}return Ne}async function Sa(e){let t=await Be("POST","session",e);_r(t.secret)}async function Ma(){try{await Be("DELETE","session")}finally{_r("")}}function A(e,t={}){return ke(`#/${e}`,t)}function Nt({queue:e,id:t}){return A("job",{queue:e,id:t})}function wr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function He(e){let{view:t,params:n}=wr();return A(t,{...n,...e})}function ns(e){location.hash=e}function so(e){location.replace(e)}function Ta(){let[e,t]=K(wr);return Ot(
()=>{let n=()=>t(wr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function $l(e){let t;return()=>t??=e()}var id=$l(()=>new Intl.NumberFormat("en")),ad=$l(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),cd=$l(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit"})),ud=$l(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),fd=$l(()=>new Intl.DateTimeFormat(
"en-GB",{weekday:"short",day:"numeric"})),We="\u2013",W=e=>id().format(e),ro=e=>ad().format(e);function bt(e){return e===null?We:e>0&&e<.01?"<0.01":e>=100?W(Math.round(e)):String(Number(e.toFixed(e>=10?
1:2)))}function se(e,t,n=`${t}s`){return`${W(e)} ${e===1?t:n}`}function rn(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${bt(e/1024**t)} ${["B","KiB","MiB","GiB","TiB"][t]}`}function vr(e){
return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Je(e){return e===null?We:e<.001?"<1 ms":e<.9995?`${bt(Math.round(e*1e4)/10)} ms`:e<59.95?`${bt(Math.round(e*10)/10)} s`:wt(Math.round(e))}
function wt(e){let t=Math.max(Math.floor(e),0),n=(o,l,s,r)=>{let a=Math.floor(t%o/s);return`${Math.floor(t/o)} ${l}${a&&t<10*o?` ${a} ${r}`:""}`};return t<60?`${t} s`:t<3600?n(60,"min",1,"s"):t<86400?
n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var yr=0;function Ea(e){let t=Date.parse(e)-Date.now();Math.abs(t-yr)>3e3&&(yr=t)}var Sn=()=>(Date.now()+yr)/1e3,st=e=>Date.parse(e)/1e3,It=e=>wt(Sn()-st(e));
function os(e){let t=Sn()-st(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${wt(t).split(" ",2).join(" ")} ago`:`in ${wt(t>-60?-t:Math.floor(-t/60)*60)}`}var jt=e=>cd().format(e*1e3),gl=e=>ud().format(
e*1e3),Ca=e=>fd().format(e*1e3);function _e(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Hn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:\d+$)/," in ")}function Pa(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:{output:e.
slice(0,t),reason:e.slice(t)}}var io={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var Ie=2e3,Qe=5e3,mt=15e3;function xr(e,t){let n=new AbortController,o=0;async function l(a){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(a||!document.hidden)&&await e(c,a),c.aborted||
(o=setTimeout(l,t,!1))}let s=()=>l(!0),r=()=>document.hidden||l(!1);return lo.addEventListener("change",s),document.addEventListener("visibilitychange",r),l(!0),()=>{clearTimeout(o),n.abort(),lo.removeEventListener(
"change",s),document.removeEventListener("visibilitychange",r)}}var dd=0;function kr(e){Ue(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((dd+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function Q(e,t){let[n,o]=K({});return kr(e!==""&&n.path!==e),Ue(()=>{if(e)return xr(async l=>{try{let s=await Fn(e,l);l.aborted||o({path:e,data:s})}catch(s){if(l.aborted)return;
let r=ot(s);o(a=>({path:e,data:a.path===e?a.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function Aa(){let[,e]=K(0);Ue(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function ls(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Na=function(e,t,n,o){var l;t[0]=0;for(var s=1;s<t.length;s++){var r=t[s++],a=t[s]?(t[0]|=r?1:2,n[t[s++]]):t[++s];r===3?o[0]=a:r===4?o[1]=Object.assign(o[1]||{},a):r===5?(o[1]=o[1]||{})[t[++s]]=a:r===
6?o[1][t[++s]]+=a+"":r?(l=e.apply(a,Na(e,a,n,["",null])),o.push(l),a[0]?t[0]|=2:(t[s-2]=0,t[s]=l)):o.push(a)}return o},Oa=new Map;function La(e){var t=Oa.get(this);return t||(t=new Map,Oa.set(this,t)),
(t=Na(this,t.get(e)||(t.set(e,t=(function(n){for(var o,l,s=1,r="",a="",c=[0],f=function(p){s===1&&(p||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,p,r):s===3&&(p||r)?(c.push(3,p,r),s=2):s===2&&r===
"..."&&p?c.push(4,p,0):s===2&&r&&!p?c.push(5,0,!0,r):s>=5&&((r||!p&&s===5)&&(c.push(s,0,r,l),s=6),p&&(c.push(s,p,0,l),s=6)),r=""},h=0;h<n.length;h++){h&&(s===1&&f(),f(h));for(var g=0;g<n[h].length;g++)
o=n[h][g],s===1?o==="<"?(f(),c=[c],s=3):r+=o:s===4?r==="--"&&o===">"?(s=1,r=""):r=o+r[0]:a?o===a?a="":r+=o:o==='"'||o==="'"?a=o:o===">"?(f(),s=1):s&&(o==="="?(s=5,l=r,r=""):o==="/"&&(s<5||n[h][g+1]===
">")?(f(),s===3&&(c=c[0]),s=c,(c=c[0]).push(2,0,s),s=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),s=2):r+=o),s===3&&r==="!--"&&(s=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var u=La.bind(cr);var pd={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l\
6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M\
1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 010 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9\
h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",
calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8\
 9.5l5-5M8 13l5.8-5.8"};function Lt({name:e}){return u`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${pd[e]} /></svg>`}var ss=()=>{},Ra=()=>{};function _l(e){Ra({content:e})}function Sr(e){ss(e)}function Da(){let[e,t]=K(void 0),[n,o]=K(void 0),l=xe(null);[ss,Ra]=[t,o],Ot(()=>{let a=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(a)},[e]);let s=()=>l.current?.close();return Ue(()=>(n&&l.current?.showModal(),addEventListener("hashchange",s),()=>removeEventListener("hashchange",s)),[n]),u`<dialog ref=${l} aria-labelledby="question" onClose=${()=>l.
current?.open||o(void 0)}>${n?.content(s)}</dialog>
		<div class="messages" role="status">
			${e&&u`<div class="message ${e.bad?"bad":""}">
				<${Lt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&u`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Lt} name="close" />
				</button>
			</div>`}
		</div>`}function Tt({verb:e,of:t,act:n,ask:o,style:l,children:s}){let[r,a]=K(!1);if(!lt())return null;async function c(){if(!r){a(!0);try{ss(await n())}catch(h){ss({text:_e(ot(h).message),bad:!0})}a(
!1),Fo()}}let f=h=>u`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${h}>Keep it</button>
			<button class="danger" onClick=${()=>(h(),c())}>${e}</button>
		</div>`;return u`<button class=${l} aria-label=${t&&`${e} ${t}`} title=${s?e:void 0}
			aria-disabled=${r} onClick=${o?()=>_l(f):c}>
		${s??e}
	</button>`}function bl({kind:e,name:t,paused:n,style:o}){return u`<${Tt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Be("POST",ve(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function de({title:e,above:t,badge:n,children:o}){return Ot(()=>{document.title=`${e} \xB7 ${Ne.application?.name??"pogod"}`},[e]),u`<header class="heading">
		<div class="title">
			${t&&u`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function X({title:e,aside:t,children:n}){return u`<section class="card">
		${e&&u`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Se({label:e,value:t,note:n,href:o,tone:l}){return u`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${l??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function Ke({tone:e="calm",children:t}){return u`<span class="badge ${e}">${t}</span>`}function re({title:e,children:t}){return u`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function be({
tone:e,children:t}){return u`<div class="callout ${e}"><${Lt} name=${e} /><div>${t}</div></div>`}function ce({of:e}){return e.problem?u`<${be} tone="bad">${_e(e.problem.message)}<//>`:u`<div class="loading"></div>`}
function Xe({at:e}){return e?u`<time datetime=${e} title=${jt(st(e))}>${os(e)}</time>`:We}function an({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return u`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function qa({tags:e}){return e.map(t=>u`<a class="tag" href=${A("jobs",{tag:t})}>${t}</a>`)}function Mn({n:e,href:t,label:n,tone:o}){return e===0?u`<span class="faint">0</span>`:
u`<a class="count ${o??""}" href=${t} aria-label="${W(e)} ${n}">${W(e)}</a>`}function cn({rows:e}){let t=e.filter(([,n])=>n||n===0);return u`<dl class="facts">${t.map(([n,o])=>u`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function rs({label:e,children:t}){return u`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Ho({label:e,options:t,param:n,value:o}){return u`<div class="choice" role="group" aria-label=${e}>
		${t.map(([l,s])=>u`
			<a href=${He({[n]:l,from:""})} aria-current=${l===o}>${s}</a>
		`)}
	</div>`}function Zt({label:e,param:t="match",value:n=""}){let[o,l]=K(n),s=xe(0);Ot(()=>l(a=>a.trim()===n?a:n),[n]),Ot(()=>()=>clearTimeout(s.current),[]);function r({currentTarget:{value:a}}){l(a),clearTimeout(
s.current),s.current=setTimeout(()=>so(He({[t]:a.trim(),from:""})),150)}return u`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${r} />`}function is(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}var Tr=new URL("icon.svg",import.meta.url).href;function Fa({entry:e,overview:t,away:n,onSignOut:o}){let l=xe(null);Ue(()=>{let h=l.current?.querySelector("[aria-current]");l.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let s=[["","Overview"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedules","Schedules",t?.schedules.failing_total,"failing"],
["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=Ne,a=s.filter(([h])=>h!=="batches"||Ne.batches),c=Ne.name==="anyone"?
t?.node.mode:Ne.name,f=()=>Ma().then(o,o);return u`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${A("")}>
			<img src=${Tr} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${l}>
			${a.map(([h,g,p,_])=>u`<li>
				<a href=${A(h)} aria-current=${h===e?"page":void 0}>
					<${Lt} name=${h||"overview"} />
					${g}
					${!!p&&u`<span class="wrong">${ro(p)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&u`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${c}${Ne.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&u`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${Ne.session&&u`<button class="link" onClick=${f}>Sign out</button>`}
			<${md} />
		</div>
	</nav>`}var Mr="pogod theme",Er=matchMedia("(prefers-color-scheme: dark)");function Ha(e){document.documentElement.dataset.theme=e??(Er.matches?"dark":"light"),dispatchEvent(new Event("theme"))}function Wa(e){
try{return e(localStorage)??null}catch{return null}}var Ia=()=>Ha(Wa(e=>e.getItem(Mr)));Er.addEventListener("change",Ia);Ia();function md(){let[,e]=K(""),t=document.documentElement.dataset.theme==="da\
rk"?"light":"dark";function n(){let o=t==="dark"===Er.matches;Wa(l=>o?l.removeItem(Mr):l.setItem(Mr,t)),Ha(t),e(t)}return u`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Lt} name="theme" />
	</button>`}function Ye({label:e,columns:t,rows:n,id:o,order:l}){let s=t.filter(g=>g!==!1),r=xe(null),a=xe(new Map),c=g=>a.current.get(o(g))??a.current.size,f=ls(r.current)?[...n].sort((g,p)=>c(g)-c(p)):n;a.current=
new Map(f.map((g,p)=>[o(g),p]));let h=s.map(g=>u`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===l?"descending":void 0}>
			${g.order?u`<a href=${He({order:g.order})}>${g.title}</a>`:u`<span>${g.title}</span>`}
		</th>
	`);return u`<table aria-label=${e}>
		<thead>
			<tr>${h}</tr>
		</thead>
		<tbody ref=${r}>
			${f.map(g=>u`<tr key=${o(g)}>
				${s.map(p=>u`<td class=${p.style}>${p.cell(g)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var yt=50;function Wo(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Io({from:e,total:t}){if(t<=yt&&e===0)return null;let n=Math.min(e+yt,t);return u`<footer>
		<span>${W(Math.min(e+1,n))} to ${W(n)} of ${W(t)}</span>
		<div class="actions">
			${e>0&&u`
				<a class="button" href=${He({from:Math.max(e-yt,0)||""})}>Previous</a>
			`}
			${n<t&&u`<a class="button" href=${He({from:n})}>Next</a>`}
		</div>
	</footer>`}function ja({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function hd({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let l=async()=>(await Be("POST",ve("batches",e,"cancel")),{text:"Cancelled the batch."}),s=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&u`
		<${Tt} verb="Cancel" of="the batch ${t||e}" style="small" act=${l} ask=${s} />
	`}function Ba({params:e}){let t=Q(Ne.batches?ke("batches",{match:e.match,cursor:e.from}):"",Qe),{batches:n,next_cursor:o}=t.data??{},l=[{title:"Batch",cell:r=>u`<div class="with-badge">
				<a class="row" href=${A("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${Ke} tone=${ja(r)[1]}>${ja(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>u`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${W(r.total-r.
pending)} of ${W(r.total)}`},{title:"Failed",style:"number w5",cell:r=>u`<${Mn} n=${r.failed} tone="bad" label="failed"
				href=${A("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>u`<${Xe} at=${r.created_at} />`},lt()&&{title:"Actions",style:"buttons w7 small",cell:r=>u`<${hd} batch=${r} />`}];
if(!Ne.batches)return u`<${de} title="Batches" />
			<${X}>
				<${re} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let s=e.match?"No batch has such a name":"No batches yet";return u`<${de} title="Batches"><${Zt} label="Find a batch" value=${e.match} /><//>
		<${X}>
			${!n&&u`<${ce} of=${t} />`}
			${n?.length===0&&u`<${re} title=${s}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&u`
				<${Ye} label="Batches" columns=${l} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&u`<footer>
				<span></span>
				<div class="actions">
					${e.from&&u`<a class="button" href=${He({from:""})}>Newest</a>`}
					${o&&u`<a class="button" href=${He({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var $d=[{title:"Channel",cell:({name:e})=>u`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?u`<span class="faint">${We}</span>`:
W(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>W(e)}];function za({params:e}){let t=Q("apps",Qe),n=t.data?.apps??[],o=n.find(({id:h})=>h===e.app)??n.at(0),l=Q(o?ke(ve("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Qe),{channels:s,total:r=0,unanswered:a=[]}=l.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&u`
		<${X} title=${o.id} aside="${se(o.connections,"connection")} · ${se(o.channels,"channel")}">
			${!s&&u`<${ce} of=${l} />`}
			${s?.length===0&&u`<${re} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!s?.length&&u`
				<${Ye} label="Channels" columns=${$d} rows=${s}
					id=${h=>h.name} />
				${r>s.length&&u`<footer>
					The largest ${s.length} of ${W(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return u`<${de} title="Channels">
			${o&&u`<${Zt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&u`
				<${Ho} label="App" param="app" value=${o?.id} options=${n.map(({id:h})=>[h,h])} />
			`}
		<//>
		${!t.data&&u`<${ce} of=${t} />`}
		${t.data&&!o&&u`<${X}>
			<${re} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${a.length>0&&u`<${be} tone="warn">
			The sockets of ${a.join(", ")} are not counted.
		<//>`}
		${f}`}var wl=e=>e.name||e.id;function jo(){let{data:e}=Q("nodes",mt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Va(){let e=Q("nodes",Ie),t=e.data?.nodes;return u`<${de} title="Cluster" />
		${t?u`
			<${gd} nodes=${t} />
			<div class="nodes">${t.map(n=>u`<${bd} key=${n.id} node=${n} />`)}</div>
		`:u`<${ce} of=${e} />`}`}function gd({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(wl),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return u`<${be} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let l=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return u`<${be} tone="bad">
			<b>${l}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let s=o?`${se(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return u`<${be} tone=${n.length?"warn":"good"}>
		<b>${l}</b> ${n.length>0&&"The cluster goes on. "}${s}
	<//>`}var Cr=(e,t)=>u`<span class=${e?"bad":""}>${t}</span>`;function _d(e){return e===null?We:Cr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Je(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function bd({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",l=u`<${Ke} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,s=t?.storage,r=[["Last heard",!n&&u`<${Xe} at=${e.
last_heard_at} />`],["Lag",e.lag?se(e.lag,"entry","entries"):"none"],["Clock",n&&_d(e.clock_offset_ms)],["Round trip",n&&!e.self&&Je(e.round_trip_ms/1e3)],["Free disk",s&&Cr(s.low_space,rn(s.disk_free_bytes))],
["Data and log",s&&`${rn(s.file_bytes)} and ${rn(s.log_bytes)}`],["A sync takes",s&&Cr(s.slow,s.sync_median_ms?Je(s.sync_median_ms/1e3):We)],["Sockets",t?.hub&&W(t.hub.connections)],["Up for",t&&It(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",u`<code>${e.id}</code>`]];return u`<${X} title=${u`${wl(e)} ${l}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(a=>u`<${be} tone="warn">${_e(a)}<//>`)}
		${n&&e.error&&u`<${be} tone="warn">${_e(e.error)}<//>`}
		<${cn} rows=${r} />
	<//>`}function Ua(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new Pr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var wd=new TextDecoder(
"utf-8",{ignoreBOM:!0}),Pr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#s(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([l],s)=>l===String(s))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#l("{");let o=[];for(;o.length<n;){let l=this.value(t+1).text;o.push(
[l.startsWith("\0")?l.slice(l.lastIndexOf("\0")+1):l,this.value(t+1)])}return this.#l("}"),o}#n(t,n){let o=this.#i();this.#l(t);let l=this.#s(o);return this.#l(n),l}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#s(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#l(t){if(this.#s(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#s(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return wd.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Ga="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",yd=new RegExp(Ga,
"i"),vd=new RegExp(`(?:${Ga})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),as="\u2022\u2022\u2022\u2022\u2022\u2022",Or=e=>yd.test(e);function cs(e){
let t=vd.exec(e);return t?e.slice(0,t.index+t[0].length)+as:e}function yl(e){return xd(e)??Ua(e)??{kind:"string",text:e}}function co(e){return e.kind==="string"?yl(e.text):e}function xd(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,l){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:l?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function ao(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Bo({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var kd=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),Ja='{"mess\
enger":1,';function Sd(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(Ja.length))?.[0],n=yl(`{${t??""}}`),[o,l]=[ao(n,"php"),ao(n,"body")];return(o?ao(co(o),"message"):l&&co(l))??{kind:"str\
ing",text:""}}function Qa(e){let t=e.startsWith(Ja)?Sd(e):yl(e);if(!t.members)return cs(t.text.slice(0,400)).slice(0,200);let n=ao(ao(t,"data"),"command"),l=(n?(co(n).members??[]).filter(([s])=>!kd.test(
s)):t.members).filter(([,s])=>s.text!=="null");return Ka(l,0).slice(0,200)}function Ka(e,t){return e.slice(0,8).map(([o,l])=>Or(o)?`${o}: ${as}`:/^\d+$/.test(o)?Ar(co(l),t):`${o}: ${Ar(co(l),t)}`).join(
", ")+(e.length>8?", \u2026":"")}function Ar(e,t){let n=r=>r.slice(r.lastIndexOf("\\")+1);if(!e.members)return cs(e.text.slice(0,400)).slice(0,80);let[o,l]=[ao(e,"class"),ao(e,"id")];if(e.text.endsWith(
"\\ModelIdentifier")&&o&&l)return`${n(o.text)} ${Ar(l,t)}`;if(e.text)return n(e.text);let s=t<2?Ka(e.members,t+1):"\u2026";return e.kind==="list"?`[${s}]`:`{${s}}`}var Ya=100,Md=600;function Nr({value:e,depth:t=0}){let[n,o]=K(Ya),{members:l}=e;if(!l)return u`<${Za} value=${e} />`;let s=t<4&&l.length<=24,r=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
a=()=>o(n+10*Ya);return u`<ul>
		${l.slice(0,n).map(([c,f])=>u`
			<${Td} name=${c} value=${f} depth=${t} open=${s&&c!==r} />
		`)}
		${l.length>n&&u`<li>
			<button class="link" onClick=${a}>${W(l.length-n)} more</button>
		</li>`}
		${l.length===0&&u`<li class="muted">empty</li>`}
	</ul>`}function Td({name:e,value:t,depth:n,open:o}){let l=Wt(()=>co(t),[t]),[s,r]=K(o&&(n<2||(l.members?.length??0)<=8)),[a,c]=K(!1),f=u`<bdi class="name">${e}</bdi>`;if(Or(e)&&!a&&l.text!=="null")return u`<li>
			${f} ${as} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!l.members)return u`<li>${f} <${Za} value=${l} revealed=${a} /></li>`;let h=se(l.members.length,l.kind==="list"?"item":"key");return l.members.length===0?u`<li>${f} <span class="muted">${l.
text||"empty"}</span></li>`:u`<li>
		<details open=${s} onToggle=${p=>r(p.currentTarget.open)}>
			<summary>${f} <span class="muted">${l.text||h}</span></summary>
			${s&&u`<${Nr} value=${l} depth=${n+1} />`}
		</details>
	</li>`}function Za({value:{kind:e,text:t},revealed:n=!1}){let[o,l]=K(!1),s=t.slice(0,Md),r=o?t:n?s:cs(s);return u`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&u`${" "}<button class="link" onClick=${()=>l(!0)}>Show all</button>`}`}var Xa=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),vl=e=>Xa.get(e)?.label??e,us=e=>/concurrency|rate/.test(e)?`${vl(e)} limit`:vl(e),Wn=e=>Xa.get(e)?.cause??(e||
"a free process");var fs={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ds({job:{id:e,queue:t,state:n,stopping:o},inRow:l,onGone:s}){let r=async()=>{let _=await Be("POST",ve("que\
ues",t,"failed",e,"retry"));return s?.(Nt(_)),{text:"Retried as a new job.",href:s?void 0:Nt(_)}},a=async()=>(await Be("POST",ve("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a pr\
ocess is free."}),c=async()=>{let _=await Be("DELETE",ve("queues",t,n==="failed"?"failed":"jobs",e));return _.stopping||s?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},f=l?`jo\
b ${e}`:void 0,h=l?"small":"primary",g=n==="reserved"?"Stop":"Delete",p=n==="reserved"?"It is interrupted, and not tried again.":"This cannot be undone.";return u`${n==="failed"&&u`<${Tt} verb="Retry" of=${f} style=${h} act=${r} />`}
		${n==="delayed"&&u`<${Tt} verb="Run now" of=${f} style=${h} act=${a} />`}
		${n!=="completed"&&!o&&u`
			<${Tt} verb=${g} of=${f} style=${l?"plain":""} act=${c}
					ask=${[`${g} job ${e}?`,p]}>
				${l?u`<${Lt} name="delete" />`:void 0}
			<//>
		`}`}var Ed=65536;function ec({params:{queue:e="",id:t=""}}){let[n,o]=K(!1),l=Q(ve("queues",e,"jobs",t),n?mt*4:Ie),s=jo(),{data:r,problem:a}=l;if(r&&r.payload.length>Ed&&!n&&o(!0),!r||a?.status===404){let _=u`<${X}>
			<${re} title="This job is no longer here">
				It was deleted, retried as a new job, or completed and not kept.
				See <a href=${A("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return u`<${de} title="Job ${t}" above=${["Jobs",A("jobs")]} />
			${a?.status===404?_:u`<${ce} of=${l} />`}`}let c=A("jobs",{queue:e,state:r.state}),f=[`${io[r.state]} in ${e}`,c],h=u`<${Ke} tone=${fs[r.state]}>
		${r.stopping?"Stopping":io[r.state]}
	<//>`,g=location.hash,p=_=>{location.hash===g&&so(_??c)};return u`<${de} title=${r.name||`Job ${t}`} above=${f} badge=${h}>
			<${ds} job=${r} onGone=${p} />
		<//>
		<div class="job">
			<${X} title="Time line"><${Nd} job=${r} nameOf=${s} /><//>
			<div class="stack">
				<${X} title="Details"><${Cd} job=${r} /><//>
				<${Pd} job=${r} />
			</div>
		</div>`}function Cd({job:e}){return u`<${cn} rows=${[["Id",u`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&u`<code>${e.original_id}</code>`],["Name",e.name&&u`<a href=${A("name",{name:e.name})}><${an} name=${e.
name} /></a>`],["Queue",u`<a href=${A("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&u`
			<a href=${A("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&u`<div class="tags"><${qa} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Bo(e)?`${e.attempts} of ${Bo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Je(e.timeout)],["Back-off",e.backoff?.map(Je).join(", ")],["Expires",e.expires_at&&u`<${Xe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function Pd({job:{payload:e,
payload_bytes:t}}){let[n,o]=K(!1),l=Wt(()=>yl(e),[e]),s=Wt(()=>new Blob([e]).size,[e]),r=u`${s<t?`the first ${rn(s)} of ${rn(t)}`:rn(t)}
		<button class="link" onClick=${()=>o(!n)}>${n?"Show as a tree":"Show as text"}</button>`;return u`<${X} title="Payload" aside=${r}>
		${n?u`<${rs} label="Payload">${e}<//>`:u`<div class="tree"><${Nr} value=${l} /></div>`}
	<//>`}function Ad({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?u`by the job <a href=${Nt(e)}>${n?u`<${an} name=${n} />`:e.id}</a>`:t==="schedule"?u`by the schedule <a href=${A(
"schedule",{name:n})}>${n}</a>`:u`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var Od=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack",
"warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]);function Nd({job:e,nameOf:t}){let{history:n,state:o}=e,l=n.at(-1),s=(n[0]?.attempt??1)-1,r=!!l?.reason&&e.reason.
startsWith(l.reason.slice(0,200)),a=n.map((c,f)=>{let h=n[f-1]?.ended_at??(s?void 0:e.pushed_at),g=c===l?{...c,reason:r?e.reason:c.reason,output:e.output||c.output}:c;return u`<${Ld} key=${f} nameOf=${t} open=${c===
l} after=${h}
			attempt=${g} />`});return u`<ol class="timeline">
		<${uo} title="Pushed" at=${e.pushed_at}><p class="muted"><${Ad} origin=${e.origin} /></p><//>
		${s>0&&u`<${uo} title="${se(s,"earlier attempt")}, not kept" />`}
		${a}
		${o==="ready"&&u`<${uo} title="Waits for ${Wn(e.waits_for)}" tone="accent" />`}
		${o==="delayed"&&u`<${uo} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&u`
			<${uo} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${It(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&u`<${uo} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&u`<${ps} text=${e.reason} open />`}
		<//>`}
	</ol>`}function uo({title:e,at:t,tone:n="calm",children:o}){return u`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&u`<span class="muted">${jt(st(t))} · <${Xe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Ld({attempt:e,after:t,open:n,nameOf:o}){let l=e.outcome==="released"?Pa(e.output):void 0,{reason:s,output:r}=l?.reason?l:e,[a,c]=Od.get(l?.reason?"error":e.outcome)??[e.outcome,"calm"],
f=t?st(e.started_at)-st(t):0,h=Je(st(e.ended_at)-st(e.started_at)),g=e.outcome==="postponed"&&", and does not count";return u`<${uo} title="Attempt ${e.attempt} ${a}" at=${e.started_at} tone=${c}>
		<p class="muted">
			${f>=1&&`began ${wt(f)} later, `}ran ${h} in ${e.worker} on ${o(e.node)}${g}
		</p>
		<${ps} text=${s} open=${n} />
		<${Lr} text=${r} open=${n} />
	<//>`}function ps({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),l=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return u`${n&&u`<p class="why">${n}</p>`}
		${l&&u`<details open=${t}>
			<summary>Stack trace</summary>
			<${rs} label="Stack trace">${l}<//>
		</details>`}`}function Lr({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&u`<details open=${t}>
		<summary>Output</summary>
		<${rs} label="Output">${n}<//>
	</details>`}function In(e){let[t,n]=K(!1),o=Q(e?ke("jobs/reasons",e):"",t?300:Qe);return Ot(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function jn({polled:e,filter:t,most:n=6}){let[o,l]=K(!1),
{reasons:s=[],complete:r=!0,other:a=0}=e.data??{},c=[{title:"Reason",cell:({key:h,reason:g})=>u`<a class="row two-lines" title=${Hn(g)}
					href=${A("jobs",{state:"failed",...t,reason:h})}>
				${Hn(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:h=>u`<${Xe} at=${h.newest_at} />`},{title:"Jobs",style:"number w6",cell:h=>u`<b class="bad">${W(h.count)}</b>`}],f=s.length>n&&u`<button class="link" onClick=${()=>l(
!o)}>
		${o?"Show fewer":`Show all ${se(s.length,"reason")}`}
	</button>`;return u`<${X} title="Failures by reason" aside=${r?f:"Still counting\u2026"}>
		${!e.data&&u`<${ce} of=${e} />`}
		${e.data&&s.length===0&&r&&u`<${re} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${s.length>0&&u`
			<${Ye} label="Failures by reason" columns=${c} rows=${o?s:s.slice(0,n)}
				id=${h=>h.key} />
		`}
		${a>0&&u`<footer>And ${se(a,"job")} with rarer reasons.</footer>`}
	<//>`}var Rd={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},tc={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},ms={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Dd={...ms,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},qd=new Map([["failed",[Rd,ms]],["delayed",[tc,ms]],["ready",[ms]],["reserved",[Dd]]]);function nc({filter:e,described:t}){return lt()?qd.get(e.state)?.map(n=>{let o=()=>_l(
l=>u`
			<${Hd} deed=${n} filter=${e} described=${t} close=${l} />
		`);return u`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===tc?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Fd(e){let[t,n]=K({phase:"counting",matched:0,until:"",share:0,done:0,skipped:0}),o=xe(!1);async function l(){let a=t;try{for(let c="",f=0;c!==null&&!o.current;){let h=await Fn(
ke("jobs/count",{...e,cursor:c}));[c,f]=[h.next_cursor,f+h.scanned],a={...a,matched:a.matched+h.count,until:a.until||(h.until??""),share:f/(h.total||1)},n({...a,phase:c===null?"asking":"counting"})}}catch(c){
n({...a,phase:"asking",matched:0,problem:ot(c)})}}async function s(a){let c={...t,phase:"acting"},f="";try{for(;f!==null&&!o.current;){n(c);let h=await Be("POST",a.path,{...e,until:c.until,...f&&{cursor:f}});
f=h.next_cursor,c={...c,done:c.done+h.count,skipped:c.skipped+(h.skipped??0)}}}catch(h){let g=ot(h);c={...c,done:c.done+g.count,problem:g}}n({...c,phase:"ended",stopped:f!==null}),Fo()}let r=()=>void(o.
current=!0);return Ue(()=>(l(),r),[]),{progress:t,act:s,halt:r}}function Hd({deed:e,filter:t,described:n,close:o}){let{progress:l,act:s,halt:r}=Fd(t),{phase:a,matched:c,done:f,skipped:h,stopped:g,problem:p}=l,
_=se(c,"job"),v=a==="asking"&&c>0,S=xe(null);Ue(()=>void(a==="acting"&&S.current?.focus()),[a]);let C={counting:"Counting\u2026",asking:c?`${e.verb} ${_}?`:p?"The jobs could not be counted":"No job ma\
tches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${se(f,"job")}`}[a],P=h?", or had a unique key that is taken":"",y=f<c?`The other ${se(c-f,"job")} had changed meanwhile${P}.`:"",D={counting:`${_}\
 so far.`,asking:c?`${e.effect} Jobs that come after this count are left alone.`:"",acting:`${se(f,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:y}[a];
return u`<h2 id="question" aria-live="polite">${C}</h2>
		<${cn} rows=${n} />
		<p>${D}</p>
		${a==="counting"&&u`<progress aria-label="Counted" value=${l.share}></progress>`}
		${a==="acting"&&u`<progress aria-label=${e.done} value=${(f+h)/c}></progress>`}
		${p&&u`<${be} tone="bad">${_e(p.message)}<//>`}
		<div class="actions">
			<button ref=${S} onClick=${a==="acting"?r:o}>
				${a==="acting"?"Stop here":v||a==="counting"?"Cancel":"Close"}
			</button>
			${v&&u`<button class=${e.danger?"danger":"primary"} onClick=${()=>s(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}function xl({label:e,of:t,style:n,...o}){return lt()?u`<button class=${n} aria-label="${e} ${t}" onClick=${()=>_l(s=>u`<${Wd} ...${o} close=${s} />`)}>${e}</button>`:null}function Wd({title:e,verb:t,act:n,
children:o,close:l}){let[s,r]=K(!1),[a,c]=K("");async function f(h){if(h.preventDefault(),s)return;let g=h.target,p=Object.fromEntries([...new FormData(g)].map(([_,v])=>[_,String(v).trim()]));r(!0);try{
Sr({text:await n(p)}),g.isConnected&&l()}catch(_){let v=_e(ot(_).message);g.isConnected?c(v):Sr({text:v,bad:!0})}r(!1),Fo()}return u`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${a&&u`<div role="alert"><${be} tone="bad">${a}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${l}>Cancel</button>
			<button class="primary" aria-disabled=${s}>${t}</button>
		</div>
	</form>`}function Rr({label:e,children:t}){return u`<label class="field"><span>${e}</span>${t}</label>`}var Id=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function kl(){let[e,t]=K("900");return u`<${Rr} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Id.map(o=>u`<option value=${o}>${wt(o)}</option>`)}
		</select>
	<//>`}var oc=6,Dr=100;function lc({queue:{queue:e,groups:t,limits:n}}){let[o,l]=K(!1),s=ke(ve("queues",e,"groups"),{limit:o?Dr:oc}),r=Q(t>0?s:"",Qe),{groups:a=[],total:c=0}=r.data??{},f=xe(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let h=c>oc&&u`<span>${se(c,"group")}</span>
		<button class="link" onClick=${()=>l(!o)}>
			${o?"Show fewer":c>Dr?`Show ${W(Dr)}`:"Show all"}
		</button>`;return u`<${X} title="Largest groups" aside=${h}>
		${t>0&&!r.data?u`<${ce} of=${r} />`:a.length===0&&u`<${re} title="No groups now">A group shows while it has jobs to run.<//>`}
		${a.length>0&&u`<${jd} queue=${e} groups=${a} />`}
	<//>`}function jd({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:l,waits_for:s})=>u`<div class="with-badge">
					<a class="row" href=${A("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${l?"warn":"muted"}>
					${l?`Held for ${wt(st(l)-Sn())}`:us(s)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:l})=>u`<${Mn} n=${l} label="ready in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:l})=>u`<${Mn} n=${l} label="running in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"reserved"})} />`},lt()&&{title:"Actions",style:"buttons w7",cell:o=>u`<${qr} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return u`<${Ye} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function qr({queue:e,group:t,held:n,style:o}){let l=async()=>(await Be("POST",ve("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?u`<${Tt} verb="Resume" of="the group ${t}" act=${l} style=${o} />`:
u`<${xl} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async r=>(await Be("POST",ve("queues",e,"pause"),{group:t,for:Number(r.for)}),`The group ${t} is held for ${wt(Number(r.for))}\
.`)}
			title=${u`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${kl} />
	<//>`}var Bd="uplot",zd="u-hz",Vd="u-vt",Ud="u-title",Gd="u-wrap",Jd="u-under",Qd="u-over",Kd="u-axis",mo="u-off",Yd="u-select",Zd="u-cursor-x",Xd="u-cursor-y",ep="u-cursor-pt",tp="u-legend",np="u-live",op="\
u-inline",lp="u-series",sp="u-marker",sc="u-label",rp="u-value",Ml="width",Tl="height";var rc="bottom",zo="left",Fr="right",ti="#000",ic=ti+"0",Hr="mousemove",ac="mousedown",Wr="mouseup",cc="mouseenter",uc="mouseleave",fc="dblclick",ip="resize",ap="scroll",dc="change",bs="dppxchange",ni="\
--",Yo=typeof window<"u",Vr=Yo?document:null,Uo=Yo?window:null,cp=Yo?navigator:null,he,hs;function Ur(){let e=devicePixelRatio;he!=e&&(he=e,hs&&Jr(dc,hs,Ur),hs=matchMedia(`(min-resolution: ${he-.001}d\
ppx) and (max-resolution: ${he+.001}dppx)`),ho(dc,hs,Ur),Uo.dispatchEvent(new CustomEvent(bs)))}function Bt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Gr(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Le(e,t,n){e.style[t]=n+"px"}function un(e,t,n,o){let l=Vr.createElement(e);return t!=null&&Bt(l,t),n?.insertBefore(l,o),l}function Xt(e,t){return un("div",e,t)}var pc=new WeakMap;
function wn(e,t,n,o,l){let s="translate("+t+"px,"+n+"px)",r=pc.get(e);s!=r&&(e.style.transform=s,pc.set(e,s),t<0||n<0||t>o||n>l?Bt(e,mo):Gr(e,mo))}var mc=new WeakMap;function hc(e,t,n){let o=t+n,l=mc.
get(e);o!=l&&(mc.set(e,o),e.style.background=t,e.style.borderColor=n)}var $c=new WeakMap;function gc(e,t,n,o){let l=t+""+n,s=$c.get(e);l!=s&&($c.set(e,l),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var oi={passive:!0},up={...oi,capture:!0};function ho(e,t,n,o){t.addEventListener(e,n,o?up:oi)}function Jr(e,t,n,o){t.removeEventListener(e,n,
oi)}Yo&&Ur();function fn(e,t,n,o){let l;n=n||0,o=o||t.length-1;let s=o<=2147483647;for(;o-n>1;)l=s?n+o>>1:zt((n+o)/2),t[l]<e?n=l:o=l;return e-t[n]<=t[o]-e?n:o}function Vc(e){return(n,o,l)=>{let s=-1,r=-1;
for(let a=o;a<=l;a++)if(e(n[a])){s=a;break}for(let a=l;a>=o;a--)if(e(n[a])){r=a;break}return[s,r]}}var Uc=e=>e!=null,Gc=e=>e!=null&&e>0,vs=Vc(Uc),fp=Vc(Gc);function dp(e,t,n,o=0,l=!1){let s=l?fp:vs,r=l?
Gc:Uc;[t,n]=s(e,t,n);let a=e[t],c=e[t];if(t>-1)if(o==1)a=e[t],c=e[n];else if(o==-1)a=e[n],c=e[t];else for(let f=t;f<=n;f++){let h=e[f];r(h)&&(h<a?a=h:h>c&&(c=h))}return[a??Me,c??-Me]}function xs(e,t,n,o){
let l=wc(e),s=wc(t);e==t&&(l==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?Tn:Jc,a=l==1?zt:en,c=s==1?en:zt,f=a(r(it(e))),h=c(r(it(t))),g=Go(n,f),p=Go(n,h);return n==10&&(f<0&&(g=Te(g,-f)),h<0&&(p=Te(p,-h))),
o||n==2?(e=g*l,t=p*s):(e=Zc(e,g),t=ks(t,p)),[e,t]}function li(e,t,n,o){let l=xs(e,t,n,o);return e==0&&(l[0]=0),t==0&&(l[1]=0),l}var si=.1,_c={mode:3,pad:si},Cl={pad:0,soft:null,mode:0},pp={min:Cl,max:Cl};
function ws(e,t,n,o){return Ss(n)?bc(e,t,n):(Cl.pad=n,Cl.soft=o?0:null,Cl.mode=o?3:0,bc(e,t,pp))}function pe(e,t){return e??t}function mp(e,t,n){for(t=pe(t,0),n=pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function bc(e,t,n){let o=n.min,l=n.max,s=pe(o.pad,0),r=pe(l.pad,0),a=pe(o.hard,-Me),c=pe(l.hard,Me),f=pe(o.soft,Me),h=pe(l.soft,-Me),g=pe(o.mode,0),p=pe(l.mode,0),_=t-e,v=Tn(_),S=Et(it(e),
it(t)),C=Tn(S),P=it(C-v);(_<1e-24||P>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&f!=Me&&(s=0),p==2&&h!=-Me&&(r=0)));let y=_||S||1e3,D=Tn(y),T=Go(10,zt(D)),G=y*(_==0?e==0?.1:1:s),O=Te(Zc(e-G,T/10),24),L=e>=
f&&(g==1||g==3&&O<=f||g==2&&O>=f)?f:Me,H=Et(a,O<L&&e>=L?L:dn(L,O)),ee=y*(_==0?t==0?.1:1:r),V=Te(ks(t+ee,T/10),24),E=t<=h&&(p==1||p==3&&V>=h||p==2&&V<=h)?h:-Me,ne=dn(c,V>E&&t<=E?E:Et(E,V));return H==ne&&
H==0&&(ne=100),[H,ne]}var hp=new Intl.NumberFormat(Yo?cp.language:"en-US"),ri=e=>hp.format(e),Vt=Math,_s=Vt.PI,it=Vt.abs,zt=Vt.floor,rt=Vt.round,en=Vt.ceil,dn=Vt.min,Et=Vt.max,Go=Vt.pow,wc=Vt.sign,Tn=Vt.
log10,Jc=Vt.log2,$p=(e,t=1)=>Vt.sinh(e)*t,Ir=(e,t=1)=>Vt.asinh(e/t),Me=1/0;function yc(e){return(Tn((e^e>>31)-(e>>31))|0)+1}function Qr(e,t,n){return dn(Et(e,t),n)}function Qc(e){return typeof e=="fun\
ction"}function ie(e){return Qc(e)?e:()=>e}var gp=()=>{},Kc=e=>e,Yc=(e,t)=>t,_p=e=>null,vc=e=>!0,xc=(e,t)=>e==t,bp=/\.\d*?(?=9{6,}|0{6,})/gm,$o=e=>{if(eu(e)||zn.has(e))return e;let t=`${e}`,n=t.match(
bp);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[l,s]=t.split("e");return+`${$o(l)}e${s}`}return Te(e,o)};function fo(e,t){return $o(Te($o(e/t))*t)}function ks(e,t){return $o(en(
$o(e/t))*t)}function Zc(e,t){return $o(zt($o(e/t))*t)}function Te(e,t=0){if(eu(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return rt(o)/n}var zn=new Map;function Xc(e){return((""+e).split(".")[1]||
"").length}function Al(e,t,n,o){let l=[],s=o.map(Xc);for(let r=t;r<n;r++){let a=it(r),c=Te(Go(e,r),a);for(let f=0;f<o.length;f++){let h=e==10?+`${o[f]}e${r}`:o[f]*c,g=(r>=0?0:a)+(r>=s[f]?0:s[f]),p=e==
10?h:Te(h,g);l.push(p),zn.set(p,g)}}return l}var Pl={},ii=[],Jo=[null,null],Bn=Array.isArray,eu=Number.isInteger,wp=e=>e===void 0;function kc(e){return typeof e=="string"}function Ss(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function yp(e){return e!=null&&typeof e=="object"}var vp=Object.getPrototypeOf(Uint8Array),tu="__proto__";function Qo(e,t=Ss){let n;if(Bn(e)){let o=e.
find(l=>l!=null);if(Bn(o)||t(o)){n=Array(e.length);for(let l=0;l<e.length;l++)n[l]=Qo(e[l],t)}else n=e.slice()}else if(e instanceof vp)n=e.slice();else if(t(e)){n={};for(let o in e)o!=tu&&(n[o]=Qo(e[o],
t))}else n=e;return n}function et(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let l in o)l!=tu&&(Ss(e[l])?et(e[l],Qo(o[l])):e[l]=Qo(o[l]))}return e}var xp=0,kp=1,Sp=2;function Mp(e,t,n){
for(let o=0,l,s=-1;o<t.length;o++){let r=t[o];if(r>s){for(l=r-1;l>=0&&e[l]==null;)e[l--]=null;for(l=r+1;l<n&&e[l]==null;)e[s=l++]=null}}}function Tp(e,t){if(Pp(e)){let r=e[0].slice();for(let a=1;a<e.length;a++)
r.push(...e[a].slice(1));return Ap(r[0])||(r=Cp(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let c=e[r][0],f=c.length;for(let h=0;h<f;h++)n.add(c[h])}let o=[Array.from(n).sort((r,a)=>r-a)],l=o[0].length,
s=new Map;for(let r=0;r<l;r++)s.set(o[0][r],r);for(let r=0;r<e.length;r++){let a=e[r],c=a[0];for(let f=1;f<a.length;f++){let h=a[f],g=Array(l).fill(void 0),p=t?t[r][f]:kp,_=[];for(let v=0;v<h.length;v++){
let S=h[v],C=s.get(c[v]);S===null?p!=xp&&(g[C]=S,p==Sp&&_.push(C)):g[C]=S}Mp(g,_,l),o.push(g)}}return o}var Ep=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Cp(e){let t=e[0],
n=t.length,o=Array(n);for(let s=0;s<o.length;s++)o[s]=s;o.sort((s,r)=>t[s]-t[r]);let l=[];for(let s=0;s<e.length;s++){let r=e[s],a=Array(n);for(let c=0;c<n;c++)a[c]=r[o[c]];l.push(a)}return l}function Pp(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let l=e[o][0];if(l.length!=n)return!1;if(l!=t){for(let s=0;s<n;s++)if(l[s]!=t[s])return!1}}return!0}function Ap(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,l=n-1;for(;o<=l&&e[o]==null;)o++;for(;l>=o&&e[l]==null;)l--;if(l<=o)return!0;let s=Et(1,zt((l-o+1)/t));for(let r=e[o],a=o+s;a<=l;a+=s){let c=e[a];if(c!=null){if(c<=r)return!1;r=c}}return!0}var nu=[
"January","February","March","April","May","June","July","August","September","October","November","December"],ou=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function lu(e){
return e.slice(0,3)}var Op=ou.map(lu),Np=nu.map(lu),Lp={MMMM:nu,MMM:Np,WWWW:ou,WWW:Op};function Sl(e){return(e<10?"0":"")+e}function Rp(e){return(e<10?"00":e<100?"0":"")+e}var Dp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Sl(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Sl(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Sl(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Sl(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Sl(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Rp(e.getMilliseconds())};function ai(e,t){t=t||Lp;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
l;for(;l=o.exec(e);)n.push(l[0][0]=="{"?Dp[l[1]]:l[0]);return s=>{let r="";for(let a=0;a<n.length;a++)r+=typeof n[a]=="string"?n[a]:n[a](s,t);return r}}var qp=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Fp(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==qp?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var su=e=>e%1==0,ys=[1,2,2.5,5],Hp=Al(10,-32,0,ys),ru=Al(10,0,32,ys),Wp=ru.filter(su),po=Hp.concat(ru),ci=`
`,iu="{YYYY}",Sc=ci+iu,au="{M}/{D}",El=ci+au,$s=El+"/{YY}",cu="{aa}",Ip="{h}:{mm}",Vo=Ip+cu,Mc=ci+Vo,Tc=":{ss}",ge=null;function uu(e){let t=e*1e3,n=t*60,o=n*60,l=o*24,s=l*30,r=l*365,c=(e==1?Al(10,0,3,
ys).filter(su):Al(10,-3,0,ys)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,l,l*2,l*3,l*4,l*5,l*6,l*7,l*8,l*9,l*10,l*15,s,s*2,s*3,s*4,s*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
f=[[r,iu,ge,ge,ge,ge,ge,ge,1],[l*28,"{MMM}",Sc,ge,ge,ge,ge,ge,1],[l,au,Sc,ge,ge,ge,ge,ge,1],[o,"{h}"+cu,$s,ge,El,ge,ge,ge,1],[n,Vo,$s,ge,El,ge,ge,ge,1],[t,Tc,$s+" "+Vo,ge,El+" "+Vo,ge,Mc,ge,1],[e,Tc+"\
.{fff}",$s+" "+Vo,ge,El+" "+Vo,ge,Mc,ge,1]];function h(g){return(p,_,v,S,C,P)=>{let y=[],D=C>=r,T=C>=s&&C<r,G=g(v),O=Te(G*e,3),L=jr(G.getFullYear(),D?0:G.getMonth(),T||D?1:G.getDate()),H=Te(L*e,3);if(T||
D){let ee=T?C/s:0,V=D?C/r:0,E=O==H?O:Te(jr(L.getFullYear()+V,L.getMonth()+ee,1)*e,3),ne=new Date(rt(E/e)),I=ne.getFullYear(),Y=ne.getMonth();for(let U=0;E<=S;U++){let ae=jr(I+V*U,Y+ee*U,1),z=ae-g(Te(ae*
e,3));E=Te((+ae+z)*e,3),E<=S&&y.push(E)}}else{let ee=C>=l?l:C,V=zt(v)-zt(O),E=H+V+ks(O-H,ee);y.push(E);let ne=g(E),I=ne.getHours()+ne.getMinutes()/n+ne.getSeconds()/o,Y=C/o,U=p.axes[_]._space,ae=P/U;for(;E=
Te(E+C,e==1?0:3),!(E>S);)if(Y>1){let z=zt(Te(I+Y,6))%24,ue=g(E).getHours()-z;ue>1&&(ue=-1),E-=ue*o,I=(I+Y)%24;let we=y[y.length-1];Te((E-we)/C,3)*ae>=.7&&y.push(E)}else y.push(E)}return y}}return[c,f,
h]}var[jp,Bp,zp]=uu(1),[Vp,Up,Gp]=uu(.001);Al(2,-53,53,[1]);function Ec(e,t){return e.map(n=>n.map((o,l)=>l==0||l==8||o==null?o:t(l==1||n[8]==0?o:n[1]+o)))}function Cc(e,t){return(n,o,l,s,r)=>{let a=t.
find(v=>r>=v[0])||t[t.length-1],c,f,h,g,p,_;return o.map(v=>{let S=e(v),C=S.getFullYear(),P=S.getMonth(),y=S.getDate(),D=S.getHours(),T=S.getMinutes(),G=S.getSeconds(),O=C!=c&&a[2]||P!=f&&a[3]||y!=h&&
a[4]||D!=g&&a[5]||T!=p&&a[6]||G!=_&&a[7]||a[1];return c=C,f=P,h=y,g=D,p=T,_=G,O(S)})}}function Jp(e,t){let n=ai(t);return(o,l,s,r,a)=>l.map(c=>n(e(c)))}function jr(e,t,n){return new Date(e,t,n)}function Pc(e,t){
return t(e)}var Qp="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Ac(e,t){return(n,o,l,s)=>s==null?ni:t(e(o))}function Kp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function Yp(e,t){return e.series[t].fill(e,t)}var Zp={show:!0,live:!0,isolate:!1,mount:gp,markers:{show:!0,width:2,stroke:Kp,fill:Yp,dash:"solid"},idx:null,idxs:null,values:[]};function Xp(e,t){
let n=e.cursor.points,o=Xt(),l=n.size(e,t);Le(o,Ml,l),Le(o,Tl,l);let s=l/-2;Le(o,"marginLeft",s),Le(o,"marginTop",s);let r=n.width(e,t,l);return r&&Le(o,"borderWidth",r),o}function em(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function tm(e,t){let n=e.series[t].points;return n._stroke||n._fill}function nm(e,t){return e.series[t].points.size}var Br=[0,0];function om(e,t,n){return Br[0]=t,Br[1]=
n,Br}function gs(e,t,n,o=!0){return l=>{l.button==0&&(!o||l.target==t)&&n(l)}}function zr(e,t,n,o=!0){return l=>{(!o||l.target==t)&&n(l)}}var lm={show:!0,x:!0,y:!0,lock:!1,move:om,points:{one:!1,show:Xp,
size:nm,width:0,stroke:tm,fill:em},bind:{mousedown:gs,mouseup:gs,click:gs,dblclick:gs,mousemove:zr,mouseleave:zr,mouseenter:zr},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,l)=>o-l,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},fu={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},ui=et({},fu,{filter:Yc}),du=et({},ui,{size:10}),pu=et({},fu,{show:!1}),fi='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',mu="bold "+fi,hu=1.5,Oc={show:!0,scale:"x",stroke:ti,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:mu,
side:2,grid:ui,ticks:du,border:pu,font:fi,lineGap:hu,rotate:0},sm="Value",rm="Time",Nc={show:!0,scale:"x",auto:!1,sorted:1,min:Me,max:-Me,idxs:[]};function im(e,t,n,o,l){return t.map(s=>s==null?"":ri(
s))}function am(e,t,n,o,l,s,r){let a=[],c=zn.get(l)||0;n=r?n:Te(ks(n,l),c);for(let f=n;f<=o;f=Te(f+l,c))a.push(Object.is(f,-0)?0:f);return a}function Kr(e,t,n,o,l,s,r){let a=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Tn:Jc,h=zt(f(n));l=Go(c,h),c==10&&(l=po[fn(l,po)]);let g=n,p=l*c;c==10&&(p=po[fn(p,po)]);do a.push(g),g=g+l,c==10&&!zn.has(g)&&(g=Te(g,zn.get(l))),g>=p&&(l=g,p=l*c,c==10&&(p=po[fn(p,po)]));while(g<=
o);return a}function cm(e,t,n,o,l,s,r){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Kr(e,t,Et(c,n),o,l):[c],h=o>=0&&n<=0?[0]:[];return(n<-c?Kr(e,t,Et(c,-o),-n,l):[c]).reverse().map(p=>-p).concat(h,f)}var $u=/./,
um=/[12357]/,fm=/[125]/,Lc=/1/,Yr=(e,t,n,o)=>e.map((l,s)=>t==4&&l==0||s%o==0&&n.test(l.toExponential()[l<0?1:0])?l:null);function dm(e,t,n,o,l){let s=e.axes[n],r=s.scale,a=e.scales[r],c=e.valToPos,f=s.
_space,h=c(10,r),g=c(9,r)-h>=f?$u:c(7,r)-h>=f?um:c(5,r)-h>=f?fm:Lc;if(g==Lc){let p=it(c(1,r)-h);if(p<f)return Yr(t.slice().reverse(),a.distr,g,en(f/p)).reverse()}return Yr(t,a.distr,g,1)}function pm(e,t,n,o,l){
let s=e.axes[n],r=s.scale,a=s._space,c=e.valToPos,f=it(c(1,r)-c(2,r));return f<a?Yr(t.slice().reverse(),3,$u,en(a/f)).reverse():t}function mm(e,t,n,o){return o==null?ni:t==null?"":ri(t)}var Rc={show:!0,
scale:"y",stroke:ti,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:mu,side:3,grid:ui,ticks:du,border:pu,font:fi,lineGap:hu,rotate:0};function hm(e,t){let n=3+(e||1)*2;return Te(n*t,
3)}function $m(e,t){let{scale:n,idxs:o}=e.series[0],l=e._data[0],s=e.valToPos(l[o[0]],n,!0),r=e.valToPos(l[o[1]],n,!0),a=it(r-s),c=e.series[t],f=a/(c.points.space*he);return o[1]-o[0]<=f}var Dc={scale:null,
auto:!0,sorted:0,min:Me,max:-Me},gu=(e,t,n,o,l)=>l,qc={show:!0,auto:!0,sorted:0,gaps:gu,alpha:1,facets:[et({},Dc,{scale:"x"}),et({},Dc,{scale:"y"})]},Fc={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:gu,alpha:1,points:{show:$m,filter:null},values:null,min:Me,max:-Me,idxs:[],path:null,clip:null};function gm(e,t,n,o,l){return n/10}var _u={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},_m=et({},_u,{time:!1,ori:1}),Hc={};function bu(e,t){let n=Hc[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(l=>l!=o)},pub(o,l,s,r,a,c,f){for(let h=0;h<
n.plots.length;h++)n.plots[h]!=l&&n.plots[h].pub(o,l,s,r,a,c,f)}},e!=null&&(Hc[e]=n)),n}var Ko=1,Zr=2;function go(e,t,n){let o=e.mode,l=e.series[t],s=o==2?e._data[t]:e._data,r=e.scales,a=e.bbox,c=s[0],
f=o==2?s[1]:s[t],h=o==2?r[l.facets[0].scale]:r[e.series[0].scale],g=o==2?r[l.facets[1].scale]:r[l.scale],p=a.left,_=a.top,v=a.width,S=a.height,C=e.valToPosH,P=e.valToPosV;return h.ori==0?n(l,c,f,h,g,C,
P,p,_,v,S,Ts,Zo,Cs,yu,xu):n(l,c,f,h,g,P,C,_,p,S,v,Es,Xo,mi,vu,ku)}function di(e,t){let n=0,o=0,l=pe(e.bands,ii);for(let s=0;s<l.length;s++){let r=l[s];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function bm(e,t,n,o,l){let s=e.mode,r=e.series[t],a=s==2?r.facets[1].scale:r.scale,c=e.scales[a];return l==-1?c.min:l==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function En(e,t,n,o,l,s){return go(e,t,(r,a,c,f,h,g,p,_,v,S,C)=>{let P=r.pxRound,y=f.dir*(f.ori==0?1:-1),D=f.ori==0?Zo:Xo,T,G;y==1?(T=n,G=o):(T=o,G=n);let O=P(g(a[T],f,S,_)),L=P(p(c[T],h,C,v)),H=P(
g(a[G],f,S,_)),ee=P(p(s==1?h.max:h.min,h,C,v)),V=new Path2D(l);return D(V,H,ee),D(V,O,ee),D(V,O,L),V})}function Ms(e,t,n,o,l,s){let r=null;if(e.length>0){r=new Path2D;let a=t==0?Cs:mi,c=n;for(let g=0;g<
e.length;g++){let p=e[g];if(p[1]>p[0]){let _=p[0]-c;_>0&&a(r,c,o,_,o+s),c=p[1]}}let f=n+l-c,h=10;f>0&&a(r,c,o-h/2,f,o+s+h)}return r}function wm(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function pi(e,t,n,o,l,s,r){let a=[],c=e.length;for(let f=l==1?n:o;f>=n&&f<=o;f+=l)if(t[f]===null){let g=f,p=f;if(l==1)for(;++f<=o&&t[f]===null;)p=f;else for(;--f>=n&&t[f]===null;)p=f;let _=s(e[g]),v=p==
g?_:s(e[p]),S=g-l;_=r<=0&&S>=0&&S<c?s(e[S]):_;let P=p+l;v=r>=0&&P>=0&&P<c?s(e[P]):v,v>=_&&a.push([_,v])}return a}function Wc(e){return e==0?Kc:e==1?rt:t=>fo(t,e)}function wu(e){let t=e==0?Ts:Es,n=e==0?
(l,s,r,a,c,f)=>{l.arcTo(s,r,a,c,f)}:(l,s,r,a,c,f)=>{l.arcTo(r,s,c,a,f)},o=e==0?(l,s,r,a,c)=>{l.rect(s,r,a,c)}:(l,s,r,a,c)=>{l.rect(r,s,c,a)};return(l,s,r,a,c,f=0,h=0)=>{f==0&&h==0?o(l,s,r,a,c):(f=dn(f,
a/2,c/2),h=dn(h,a/2,c/2),t(l,s+f,r),n(l,s+a,r,s+a,r+c,f),n(l,s+a,r+c,s,r+c,h),n(l,s,r+c,s,r,h),n(l,s,r,s+a,r,f),l.closePath())}}var Ts=(e,t,n)=>{e.moveTo(t,n)},Es=(e,t,n)=>{e.moveTo(n,t)},Zo=(e,t,n)=>{
e.lineTo(t,n)},Xo=(e,t,n)=>{e.lineTo(n,t)},Cs=wu(0),mi=wu(1),yu=(e,t,n,o,l,s)=>{e.arc(t,n,o,l,s)},vu=(e,t,n,o,l,s)=>{e.arc(n,t,o,l,s)},xu=(e,t,n,o,l,s,r)=>{e.bezierCurveTo(t,n,o,l,s,r)},ku=(e,t,n,o,l,s,r)=>{
e.bezierCurveTo(n,t,l,o,r,s)};function Su(e){return(t,n,o,l,s)=>go(t,n,(r,a,c,f,h,g,p,_,v,S,C)=>{let{pxRound:P,points:y}=r,D,T;f.ori==0?(D=Ts,T=yu):(D=Es,T=vu);let G=Te(y.width*he,3),O=(y.size-y.width)/
2*he,L=Te(O*2,3),H=new Path2D,ee=new Path2D,{left:V,top:E,width:ne,height:I}=t.bbox;Cs(ee,V-L,E-L,ne+L*2,I+L*2);let Y=U=>{if(c[U]!=null){let ae=P(g(a[U],f,S,_)),z=P(p(c[U],h,C,v));D(H,ae+O,z),T(H,ae,z,
O,0,_s*2)}};if(s)s.forEach(Y);else for(let U=o;U<=l;U++)Y(U);return{stroke:G>0?H:null,fill:H,clip:ee,flags:Ko|Zr}})}function Mu(e){return(t,n,o,l,s,r)=>{o!=l&&(s!=o&&r!=o&&e(t,n,o),s!=l&&r!=l&&e(t,n,l),
e(t,n,r))}}var ym=Mu(Zo),vm=Mu(Xo);function Tu(e){let t=pe(e?.alignGaps,0);return(n,o,l,s)=>go(n,o,(r,a,c,f,h,g,p,_,v,S,C)=>{[l,s]=vs(c,l,s);let P=r.pxRound,y=I=>P(g(I,f,S,_)),D=I=>P(p(I,h,C,v)),T,G;f.
ori==0?(T=Zo,G=ym):(T=Xo,G=vm);let O=f.dir*(f.ori==0?1:-1),L={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Ko},H=L.stroke,ee=!1;if(s-l>=S*4){let I=j=>n.posToVal(j,f.key,!0),Y=null,U=null,
ae,z,Ct,Re=y(a[O==1?l:s]),ue=y(a[l]),we=y(a[s]),oe=I(O==1?ue+1:we-1);for(let j=O==1?l:s;j>=l&&j<=s;j+=O){let tt=a[j],De=(O==1?tt<oe:tt>oe)?Re:y(tt),$e=c[j];De==Re?$e!=null?(z=$e,Y==null?(T(H,De,D(z)),
ae=Y=U=z):z<Y?Y=z:z>U&&(U=z)):$e===null&&(ee=!0):(Y!=null&&G(H,Re,D(Y),D(U),D(ae),D(z)),$e!=null?(z=$e,T(H,De,D(z)),Y=U=ae=z):(Y=U=null,$e===null&&(ee=!0)),Re=De,oe=I(Re+O))}Y!=null&&Y!=U&&Ct!=Re&&G(H,
Re,D(Y),D(U),D(ae),D(z))}else for(let I=O==1?l:s;I>=l&&I<=s;I+=O){let Y=c[I];Y===null?ee=!0:Y!=null&&T(H,y(a[I]),D(Y))}let[E,ne]=di(n,o);if(r.fill!=null||E!=0){let I=L.fill=new Path2D(H),Y=r.fillTo(n,
o,r.min,r.max,E),U=D(Y),ae=y(a[l]),z=y(a[s]);O==-1&&([z,ae]=[ae,z]),T(I,z,U),T(I,ae,U)}if(!r.spanGaps){let I=[];ee&&I.push(...pi(a,c,l,s,O,y,t)),L.gaps=I=r.gaps(n,o,l,s,I),L.clip=Ms(I,f.ori,_,v,S,C)}return ne!=
0&&(L.band=ne==2?[En(n,o,l,s,H,-1),En(n,o,l,s,H,1)]:En(n,o,l,s,H,ne)),L})}function xm(e){let t=pe(e.align,1),n=pe(e.ascDesc,!1),o=pe(e.alignGaps,0),l=pe(e.extend,!1);return(s,r,a,c)=>go(s,r,(f,h,g,p,_,v,S,C,P,y,D)=>{
[a,c]=vs(g,a,c);let T=f.pxRound,{left:G,width:O}=s.bbox,L=ue=>T(v(ue,p,y,C)),H=ue=>T(S(ue,_,D,P)),ee=p.ori==0?Zo:Xo,V={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Ko},E=V.stroke,ne=p.
dir*(p.ori==0?1:-1),I=H(g[ne==1?a:c]),Y=L(h[ne==1?a:c]),U=Y,ae=Y;l&&t==-1&&(ae=G,ee(E,ae,I)),ee(E,Y,I);for(let ue=ne==1?a:c;ue>=a&&ue<=c;ue+=ne){let we=g[ue];if(we==null)continue;let oe=L(h[ue]),j=H(we);
t==1?ee(E,oe,I):ee(E,U,j),ee(E,oe,j),I=j,U=oe}let z=U;l&&t==1&&(z=G+O,ee(E,z,I));let[Ct,Re]=di(s,r);if(f.fill!=null||Ct!=0){let ue=V.fill=new Path2D(E),we=f.fillTo(s,r,f.min,f.max,Ct),oe=H(we);ee(ue,z,
oe),ee(ue,ae,oe)}if(!f.spanGaps){let ue=[];ue.push(...pi(h,g,a,c,ne,L,o));let we=f.width*he/2,oe=n||t==1?we:-we,j=n||t==-1?-we:we;ue.forEach(tt=>{tt[0]+=oe,tt[1]+=j}),V.gaps=ue=f.gaps(s,r,a,c,ue),V.clip=
Ms(ue,p.ori,C,P,y,D)}return Re!=0&&(V.band=Re==2?[En(s,r,a,c,E,-1),En(s,r,a,c,E,1)]:En(s,r,a,c,E,Re)),V})}function Ic(e,t,n,o,l,s,r=Me){if(e.length>1){let a=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==
void 0){if(a!=null){let h=it(e[c]-e[a]);h<f&&(f=h,r=it(n(e[c],o,l,s)-n(e[a],o,l,s)))}a=c}}return r}function km(e){e=e||Pl;let t=pe(e.size,[.6,Me,1]),n=e.align||0,o=e.gap||0,l=e.radius;l=l==null?[0,0]:
typeof l=="number"?[l,0]:l;let s=ie(l),r=1-t[0],a=pe(t[1],Me),c=pe(t[2],1),f=pe(e.disp,Pl),h=pe(e.each,_=>{}),{fill:g,stroke:p}=f;return(_,v,S,C)=>go(_,v,(P,y,D,T,G,O,L,H,ee,V,E)=>{let ne=P.pxRound,I=n,
Y=o*he,U=a*he,ae=c*he,z,Ct;T.ori==0?[z,Ct]=s(_,v):[Ct,z]=s(_,v);let Re=T.dir*(T.ori==0?1:-1),ue=T.ori==0?Cs:mi,we=T.ori==0?h:(q,Ee,nt,vo,Gn,mn,Jn)=>{h(q,Ee,nt,Gn,vo,Jn,mn)},oe=pe(_.bands,ii).find(q=>q.
series[0]==v),j=oe!=null?oe.dir:0,tt=P.fillTo(_,v,P.min,P.max,j),vt=ne(L(tt,G,E,ee)),De,$e,tn,Rt=V,je=ne(P.width*he),pn=!1,yn=null,Ut=null,An=null,bo=null;g!=null&&(je==0||p!=null)&&(pn=!0,yn=g.values(
_,v,S,C),Ut=new Map,new Set(yn).forEach(q=>{q!=null&&Ut.set(q,new Path2D)}),je>0&&(An=p.values(_,v,S,C),bo=new Map,new Set(An).forEach(q=>{q!=null&&bo.set(q,new Path2D)})));let{x0:wo,size:rl}=f;if(wo!=
null&&rl!=null){I=1,y=wo.values(_,v,S,C),wo.unit==2&&(y=y.map(nt=>_.posToVal(H+nt*V,T.key,!0)));let q=rl.values(_,v,S,C);rl.unit==2?$e=q[0]*V:$e=O(q[0],T,V,H)-O(0,T,V,H),Rt=Ic(y,D,O,T,V,H,Rt),tn=Rt-$e+
Y}else Rt=Ic(y,D,O,T,V,H,Rt),tn=Rt*r+Y,$e=Rt-tn;tn<1&&(tn=0),je>=$e/2&&(je=0),tn<5&&(ne=Kc);let Ol=tn>0,Vn=Rt-tn-(Ol?je:0);$e=ne(Qr(Vn,ae,U)),De=(I==0?$e/2:I==Re?0:$e)-I*Re*((I==0?Y/2:0)+(Ol?je/2:0));
let xt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},yo=pn?null:new Path2D,vn=null;if(oe!=null)vn=_.data[oe.series[1]];else{let{y0:q,y1:Ee}=f;q!=null&&Ee!=null&&(D=Ee.values(_,v,S,C),vn=
q.values(_,v,S,C))}let Un=z*$e,te=Ct*$e;for(let q=Re==1?S:C;q>=S&&q<=C;q+=Re){let Ee=D[q];if(Ee==null)continue;if(vn!=null){let Pt=vn[q]??0;if(Ee-Pt==0)continue;vt=L(Pt,G,E,ee)}let nt=T.distr!=2||f!=null?
y[q]:q,vo=O(nt,T,V,H),Gn=L(pe(Ee,tt),G,E,ee),mn=ne(vo-De),Jn=ne(Et(Gn,vt)),Dt=ne(dn(Gn,vt)),Gt=Jn-Dt;if(Ee!=null){let Pt=Ee<0?te:Un,nn=Ee<0?Un:te;pn?(je>0&&An[q]!=null&&ue(bo.get(An[q]),mn,Dt+zt(je/2),
$e,Et(0,Gt-je),Pt,nn),yn[q]!=null&&ue(Ut.get(yn[q]),mn,Dt+zt(je/2),$e,Et(0,Gt-je),Pt,nn)):ue(yo,mn,Dt+zt(je/2),$e,Et(0,Gt-je),Pt,nn),we(_,v,q,mn-je/2,Dt,$e+je,Gt)}}return je>0?xt.stroke=pn?bo:yo:pn||(xt.
_fill=P.width==0?P._fill:P._stroke??P._fill,xt.width=0),xt.fill=pn?Ut:yo,xt})}function Sm(e,t){let n=pe(t?.alignGaps,0);return(o,l,s,r)=>go(o,l,(a,c,f,h,g,p,_,v,S,C,P)=>{[s,r]=vs(f,s,r);let y=a.pxRound,
D=z=>y(p(z,h,C,v)),T=z=>y(_(z,g,P,S)),G,O,L;h.ori==0?(G=Ts,L=Zo,O=xu):(G=Es,L=Xo,O=ku);let H=h.dir*(h.ori==0?1:-1),ee=D(c[H==1?s:r]),V=ee,E=[],ne=[];for(let z=H==1?s:r;z>=s&&z<=r;z+=H)if(f[z]!=null){let Re=c[z],
ue=D(Re);E.push(V=ue),ne.push(T(f[z]))}let I={stroke:e(E,ne,G,L,O,y),fill:null,clip:null,band:null,gaps:null,flags:Ko},Y=I.stroke,[U,ae]=di(o,l);if(a.fill!=null||U!=0){let z=I.fill=new Path2D(Y),Ct=a.
fillTo(o,l,a.min,a.max,U),Re=T(Ct);L(z,V,Re),L(z,ee,Re)}if(!a.spanGaps){let z=[];z.push(...pi(c,f,s,r,H,D,n)),I.gaps=z=a.gaps(o,l,s,r,z),I.clip=Ms(z,h.ori,v,S,C,P)}return ae!=0&&(I.band=ae==2?[En(o,l,
s,r,Y,-1),En(o,l,s,r,Y,1)]:En(o,l,s,r,Y,ae)),I})}function Mm(e){return Sm(Tm,e)}function Tm(e,t,n,o,l,s){let r=e.length;if(r<2)return null;let a=new Path2D;if(n(a,e[0],t[0]),r==2)o(a,e[1],t[1]);else{let c=Array(
r),f=Array(r-1),h=Array(r-1),g=Array(r-1);for(let p=0;p<r-1;p++)h[p]=t[p+1]-t[p],g[p]=e[p+1]-e[p],f[p]=h[p]/g[p];c[0]=f[0];for(let p=1;p<r-1;p++)f[p]===0||f[p-1]===0||f[p-1]>0!=f[p]>0?c[p]=0:(c[p]=3*(g[p-
1]+g[p])/((2*g[p]+g[p-1])/f[p-1]+(g[p]+2*g[p-1])/f[p]),isFinite(c[p])||(c[p]=0));c[r-1]=f[r-2];for(let p=0;p<r-1;p++)l(a,e[p]+g[p]/3,t[p]+c[p]*g[p]/3,e[p+1]-g[p]/3,t[p+1]-c[p+1]*g[p]/3,e[p+1],t[p+1])}
return a}var Xr=new Set;function jc(){for(let e of Xr)e.syncRect(!0)}Yo&&(ho(ip,Uo,jc),ho(ap,Uo,jc,!0),ho(bs,Uo,()=>{ht.pxRatio=he}));var Em=Tu(),Cm=Su();function Bc(e,t,n,o){return(o?[e[0],e[1]].concat(
e.slice(2)):[e[0]].concat(e.slice(1))).map((s,r)=>ei(s,r,t,n))}function Pm(e,t){return e.map((n,o)=>o==0?{}:et({},t,n))}function ei(e,t,n,o){return et({},t==0?n:o,e)}function Eu(e,t,n){return t==null?
Jo:[t,n]}var Am=Eu;function Om(e,t,n){return t==null?Jo:ws(t,n,si,!0)}function Cu(e,t,n,o){return t==null?Jo:xs(t,n,e.scales[o].log,!1)}var Nm=Cu;function Pu(e,t,n,o){return t==null?Jo:li(t,n,e.scales[o].
log,!1)}var Lm=Pu;function Rm(e,t,n,o,l){let s=Et(yc(e),yc(t)),r=t-e,a=fn(l/o*r,n);do{let c=n[a],f=o*c/r;if(f>=l&&s+(c<5?zn.get(c):0)<=17)return[c,f]}while(++a<n.length);return[0,0]}function zc(e){let t,
n;return e=e.replace(/(\d+)px/,(o,l)=>(t=rt((n=+l)*he))+"px"),[e,t,n]}function Dm(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Te(t[2]*he,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function ht(e,t,n){
let o={mode:pe(e.mode,1)},l=o.mode;function s(i,d,m,$){let b=d.valToPct(i);return $+m*(d.dir==-1?1-b:b)}function r(i,d,m,$){let b=d.valToPct(i);return $+m*(d.dir==-1?b:1-b)}function a(i,d,m,$){return d.
ori==0?s(i,d,m,$):r(i,d,m,$)}o.valToPosH=s,o.valToPosV=r;let c=!1;o.status=0;let f=o.root=Xt(Bd);if(e.id!=null&&(f.id=e.id),Bt(f,e.class),e.title){let i=Xt(Ud,f);i.textContent=e.title}let h=un("canvas"),
g=o.ctx=h.getContext("2d"),p=Xt(Gd,f);ho("click",p,i=>{i.target===v&&(Pe!=No||qe!=Lo)&&gt.click(o,i)},!0);let _=o.under=Xt(Jd,p);p.appendChild(h);let v=o.over=Xt(Qd,p);e=Qo(e);let S=+pe(e.pxAlign,1),C=Wc(
S);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let P=e.ms||.001,y=o.series=l==1?Bc(e.series||[],Nc,Fc,!1):Pm(e.series||[null],qc),D=o.axes=Bc(e.axes||[],Oc,Rc,!0),T=o.scales={},G=o.bands=
e.bands||[];G.forEach(i=>{i.fill=ie(i.fill||null),i.dir=pe(i.dir,-1)});let O=l==2?y[1].facets[0].scale:y[0].scale,L={axes:Lf,series:Cf},H=(e.drawOrder||["axes","series"]).map(i=>L[i]);function ee(i){let d=i.
distr==3?m=>Tn(m>0?m:i.clamp(o,m,i.min,i.max,i.key)):i.distr==4?m=>Ir(m,i.asinh):i.distr==100?m=>i.fwd(m):m=>m;return m=>{let $=d(m),{_min:b,_max:w}=i,x=w-b;return($-b)/x}}function V(i){let d=T[i];if(d==
null){let m=(e.scales||Pl)[i]||Pl;if(m.from!=null){V(m.from);let $=et({},T[m.from],m,{key:i});$.valToPct=ee($),T[i]=$}else{d=T[i]=et({},i==O?_u:_m,m),d.key=i;let $=d.time,b=d.range,w=Bn(b);if((i!=O||l==
2&&!$)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?_c:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?_c:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Ss(b))){let x=b;b=(k,M,N)=>M==null?Jo:ws(M,N,x)}d.range=
ie(b||($?Am:i==O?d.distr==3?Nm:d.distr==4?Lm:Eu:d.distr==3?Cu:d.distr==4?Pu:Om)),d.auto=ie(w?!1:d.auto),d.clamp=ie(d.clamp||gm),d._min=d._max=null,d.valToPct=ee(d)}}}V("x"),V("y"),l==1&&y.forEach(i=>{
V(i.scale)}),D.forEach(i=>{V(i.scale)});for(let i in e.scales)V(i);let E=T[O],ne=E.distr,I,Y;E.ori==0?(Bt(f,zd),I=s,Y=r):(Bt(f,Vd),I=r,Y=s);let U={};for(let i in T){let d=T[i];(d.min!=null||d.max!=null)&&
(U[i]={min:d.min,max:d.max},d.min=d.max=null)}let ae=e.tzDate||(i=>new Date(rt(i/P))),z=e.fmtDate||ai,Ct=P==1?zp(ae):Gp(ae),Re=Cc(ae,Ec(P==1?Bp:Up,z)),ue=Ac(ae,Pc(Qp,z)),we=[],oe=o.legend=et({},Zp,e.legend),
j=o.cursor=et({},lm,{drag:{y:l==2}},e.cursor),tt=oe.show,vt=j.show,De=oe.markers;oe.idxs=we,De.width=ie(De.width),De.dash=ie(De.dash),De.stroke=ie(De.stroke),De.fill=ie(De.fill);let $e,tn,Rt,je=[],pn=[],
yn,Ut=!1,An={};if(oe.live){let i=y[1]?y[1].values:null;Ut=i!=null,yn=Ut?i(o,1,0):{_:0};for(let d in yn)An[d]=ni}if(tt)if($e=un("table",tp,f),Rt=un("tbody",null,$e),oe.mount(o,$e),Ut){tn=un("thead",null,
$e,Rt);let i=un("tr",null,tn);un("th",null,i);for(var bo in yn)un("th",sc,i).textContent=bo}else Bt($e,op),oe.live&&Bt($e,np);let wo={show:!0},rl={show:!1};function Ol(i,d){if(d==0&&(Ut||!oe.live||l==
2))return Jo;let m=[],$=un("tr",lp,Rt,Rt.childNodes[d]);Bt($,i.class),i.show||Bt($,mo);let b=un("th",null,$);if(De.show){let k=Xt(sp,b);if(d>0){let M=De.width(o,d);M&&(k.style.border=M+"px "+De.dash(o,
d)+" "+De.stroke(o,d)),k.style.background=De.fill(o,d)}}let w=Xt(sc,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,d>0&&(De.show||(w.style.color=i.width>0?De.stroke(o,d):
De.fill(o,d)),xt("click",b,k=>{if(j._lock)return;Kn(k);let M=y.indexOf(i);if((k.ctrlKey||k.metaKey)!=oe.isolate){let N=y.some((R,F)=>F>0&&F!=M&&R.show);y.forEach((R,F)=>{F>0&&$n(F,N?F==M?wo:rl:wo,!0,Ze.
setSeries)})}else $n(M,{show:!i.show},!0,Ze.setSeries)},!1),ko&&xt(cc,b,k=>{j._lock||(Kn(k),$n(y.indexOf(i),Do,!0,Ze.setSeries))},!1));for(var x in yn){let k=un("td",rp,$);k.textContent="--",m.push(k)}
return[$,m]}let Vn=new Map;function xt(i,d,m,$=!0){let b=Vn.get(d)||{},w=j.bind[i](o,d,m,$);w&&(ho(i,d,b[i]=w),Vn.set(d,b))}function yo(i,d,m){let $=Vn.get(d)||{};for(let b in $)(i==null||b==i)&&(Jr(b,
d,$[b]),delete $[b]);i==null&&Vn.delete(d)}let vn=0,Un=0,te=0,q=0,Ee=0,nt=0,vo=Ee,Gn=nt,mn=te,Jn=q,Dt=0,Gt=0,Pt=0,nn=0;o.bbox={};let Rs=!1,Nl=!1,xo=!1,Qn=!1,Ll=!1,Jt=!1;function Ds(i,d,m){(m||i!=o.width||
d!=o.height)&&yi(i,d),Co(!1),xo=!0,Nl=!0,Po()}function yi(i,d){o.width=vn=te=i,o.height=Un=q=d,Ee=nt=0,vf(),xf();let m=o.bbox;Dt=m.left=fo(Ee*he,.5),Gt=m.top=fo(nt*he,.5),Pt=m.width=fo(te*he,.5),nn=m.
height=fo(q*he,.5)}let bf=3;function wf(){let i=!1,d=0;for(;!i;){d++;let m=Of(d),$=Nf(d);i=d==bf||m&&$,i||(yi(o.width,o.height),Nl=!0)}}function yf({width:i,height:d}){Ds(i,d)}o.setSize=yf;function vf(){
let i=!1,d=!1,m=!1,$=!1;D.forEach((b,w)=>{if(b.show&&b._show){let{side:x,_size:k}=b,M=x%2,N=b.label!=null?b.labelSize:0,R=k+N;R>0&&(M?(te-=R,x==3?(Ee+=R,$=!0):m=!0):(q-=R,x==0?(nt+=R,i=!0):d=!0))}}),Yn[0]=
i,Yn[1]=m,Yn[2]=d,Yn[3]=$,te-=On[1]+On[3],Ee+=On[3],q-=On[2]+On[0],nt+=On[0]}function xf(){let i=Ee+te,d=nt+q,m=Ee,$=nt;function b(w,x){switch(w){case 1:return i+=x,i-x;case 2:return d+=x,d-x;case 3:return m-=
x,m+x;case 0:return $-=x,$+x}}D.forEach((w,x)=>{if(w.show&&w._show){let k=w.side;w._pos=b(k,w._size),w.label!=null&&(w._lpos=b(k,w.labelSize))}})}if(j.dataIdx==null){let i=j.hover,d=i.skip=new Set(i.skip??
[]);d.add(void 0);let m=i.prox=ie(i.prox),$=i.bias??=0;j.dataIdx=(b,w,x,k)=>{if(w==0)return x;let M=x,N=m(b,w,x,k)??Me,R=N>=0&&N<Me,F=E.ori==0?te:q,Z=j.left,me=t[0],fe=t[w];if(d.has(fe[x])){M=null;let le=null,
J=null,B;if($==0||$==-1)for(B=x;le==null&&B-- >0;)d.has(fe[B])||(le=B);if($==0||$==1)for(B=x;J==null&&B++<fe.length;)d.has(fe[B])||(J=B);if(le!=null||J!=null)if(R){let Oe=le==null?-1/0:I(me[le],E,F,0),
ze=J==null?1/0:I(me[J],E,F,0),pt=Z-Oe,ye=ze-Z;pt<=ye?pt<=N&&(M=le):ye<=N&&(M=J)}else M=J==null?le:le==null?J:x-le<=J-x?le:J}else R&&it(Z-I(me[x],E,F,0))>N&&(M=null);return M}}let Kn=i=>{j.event=i};j.idxs=
we,j._lock=!1;let _t=j.points;_t.show=ie(_t.show),_t.size=ie(_t.size),_t.stroke=ie(_t.stroke),_t.width=ie(_t.width),_t.fill=ie(_t.fill);let hn=o.focus=et({},e.focus||{alpha:.3},j.focus),ko=hn.prox>=0,
So=ko&&_t.one,Qt=[],Mo=[],To=[];function vi(i,d){let m=_t.show(o,d);if(m instanceof HTMLElement)return Bt(m,ep),Bt(m,i.class),wn(m,-10,-10,te,q),v.insertBefore(m,Qt[d]),m}function xi(i,d){if(l==1||d>0){
let m=l==1&&T[i.scale].time,$=i.value;i.value=m?kc($)?Ac(ae,Pc($,z)):$||ue:$||mm,i.label=i.label||(m?rm:sm)}if(So||d>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Em||_p,i.fillTo=ie(i.fillTo||bm),
i.pxAlign=+pe(i.pxAlign,S),i.pxRound=Wc(i.pxAlign),i.stroke=ie(i.stroke||null),i.fill=ie(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let m=hm(Et(1,i.width),1),$=i.points=et({},{size:m,width:Et(
1,m*.2),stroke:i.stroke,space:m*2,paths:Cm,_stroke:null,_fill:null},i.points);$.show=ie($.show),$.filter=ie($.filter),$.fill=ie($.fill),$.stroke=ie($.stroke),$.paths=ie($.paths),$.pxAlign=i.pxAlign}if(tt){
let m=Ol(i,d);je.splice(d,0,m[0]),pn.splice(d,0,m[1]),oe.values.push(null)}if(vt){we.splice(d,0,null);let m=null;So?d==0&&(m=vi(i,d)):d>0&&(m=vi(i,d)),Qt.splice(d,0,m),Mo.splice(d,0,0),To.splice(d,0,0)}
dt("addSeries",d)}function kf(i,d){d=d??y.length,i=l==1?ei(i,d,Nc,Fc):ei(i,d,{},qc),y.splice(d,0,i),xi(y[d],d)}o.addSeries=kf;function Sf(i){if(y.splice(i,1),tt){oe.values.splice(i,1),pn.splice(i,1);let d=je.
splice(i,1)[0];yo(null,d.firstChild),d.remove()}vt&&(we.splice(i,1),Qt.splice(i,1)[0].remove(),Mo.splice(i,1),To.splice(i,1)),dt("delSeries",i)}o.delSeries=Sf;let Yn=[!1,!1,!1,!1];function Mf(i,d){if(i.
_show=i.show,i.show){let m=i.side%2,$=T[i.scale];$==null&&(i.scale=m?y[1].scale:O,$=T[i.scale]);let b=$.time;i.size=ie(i.size),i.space=ie(i.space),i.rotate=ie(i.rotate),Bn(i.incrs)&&i.incrs.forEach(x=>{
!zn.has(x)&&zn.set(x,Xc(x))}),i.incrs=ie(i.incrs||($.distr==2?Wp:b?P==1?jp:Vp:po)),i.splits=ie(i.splits||(b&&$.distr==1?Ct:$.distr==3?Kr:$.distr==4?cm:am)),i.stroke=ie(i.stroke),i.grid.stroke=ie(i.grid.
stroke),i.ticks.stroke=ie(i.ticks.stroke),i.border.stroke=ie(i.border.stroke);let w=i.values;i.values=Bn(w)&&!Bn(w[0])?ie(w):b?Bn(w)?Cc(ae,Ec(w,z)):kc(w)?Jp(ae,w):w||Re:w||im,i.filter=ie(i.filter||($.
distr>=3&&$.log==10?dm:$.distr==3&&$.log==2?pm:Yc)),i.font=zc(i.font),i.labelFont=zc(i.labelFont),i._size=i.size(o,null,d,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Yn[d]=
!0,i._el=Xt(Kd,p))}}function il(i,d,m,$){let[b,w,x,k]=m,M=d%2,N=0;return M==0&&(k||w)&&(N=d==0&&!b||d==2&&!x?rt(Oc.size/3):0),M==1&&(b||x)&&(N=d==1&&!w||d==3&&!k?rt(Rc.size/2):0),N}let ki=o.padding=(e.
padding||[il,il,il,il]).map(i=>ie(pe(i,il))),On=o._padding=ki.map((i,d)=>i(o,d,Yn,0)),$t,at=null,ct=null,Rl=l==1?y[0].idxs:null,on=null,al=!1;function Si(i,d){if(t=i??[],o.data=o._data=t,l==2){$t=0;for(let m=1;m<
y.length;m++)$t+=t[m][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),on=t[0],$t=on.length;let m=t;if(ne==2){m=t.slice();let $=m[0]=Array($t);for(let b=0;b<$t;b++)$[b]=b}o._data=t=m}if(Co(!0),dt("\
setData"),ne==2&&(xo=!0),d!==!1){let m=E;m.auto(o,al)?qs():Ln(O,m.min,m.max),Qn=Qn||j.left>=0,Jt=!0,Po()}}o.setData=Si;function qs(){al=!0;let i,d;l==1&&($t>0?(at=Rl[0]=0,ct=Rl[1]=$t-1,i=t[0][at],d=t[0][ct],
ne==2?(i=at,d=ct):i==d&&(ne==3?[i,d]=xs(i,i,E.log,!1):ne==4?[i,d]=li(i,i,E.log,!1):E.time?d=i+rt(86400/P):[i,d]=ws(i,d,si,!0))):(at=Rl[0]=i=null,ct=Rl[1]=d=null)),Ln(O,i,d)}let Dl,Eo,Fs,Hs,Ws,Is,js,Bs,
zs,At;function Mi(i,d,m,$,b,w){i??=ic,m??=ii,$??="butt",b??=ic,w??="round",i!=Dl&&(g.strokeStyle=Dl=i),b!=Eo&&(g.fillStyle=Eo=b),d!=Fs&&(g.lineWidth=Fs=d),w!=Ws&&(g.lineJoin=Ws=w),$!=Is&&(g.lineCap=Is=
$),m!=Hs&&g.setLineDash(Hs=m)}function Ti(i,d,m,$){d!=Eo&&(g.fillStyle=Eo=d),i!=js&&(g.font=js=i),m!=Bs&&(g.textAlign=Bs=m),$!=zs&&(g.textBaseline=zs=$)}function Vs(i,d,m,$,b=0){if($.length>0&&i.auto(
o,al)&&(d==null||d.min==null)){let w=pe(at,0),x=pe(ct,$.length-1),k=m.min==null?dp($,w,x,b,i.distr==3):[m.min,m.max];i.min=dn(i.min,m.min=k[0]),i.max=Et(i.max,m.max=k[1])}}let Ei={min:null,max:null};function Tf(){
for(let $ in T){let b=T[$];U[$]==null&&(b.min==null||U[O]!=null&&b.auto(o,al))&&(U[$]=Ei)}for(let $ in T){let b=T[$];U[$]==null&&b.from!=null&&U[b.from]!=null&&(U[$]=Ei)}U[O]!=null&&Co(!0);let i={};for(let $ in U){
let b=U[$];if(b!=null){let w=i[$]=Qo(T[$],yp);if(b.min!=null)et(w,b);else if($!=O||l==2)if($t==0&&w.from==null){let x=w.range(o,null,null,$);w.min=x[0],w.max=x[1]}else w.min=Me,w.max=-Me}}if($t>0){y.forEach(
($,b)=>{if(l==1){let w=$.scale,x=U[w];if(x==null)return;let k=i[w];if(b==0){let M=k.range(o,k.min,k.max,w);k.min=M[0],k.max=M[1],at=fn(k.min,t[0]),ct=fn(k.max,t[0]),ct-at>1&&(t[0][at]<k.min&&at++,t[0][ct]>
k.max&&ct--),$.min=on[at],$.max=on[ct]}else $.show&&$.auto&&Vs(k,x,$,t[b],$.sorted);$.idxs[0]=at,$.idxs[1]=ct}else if(b>0&&$.show&&$.auto){let[w,x]=$.facets,k=w.scale,M=x.scale,[N,R]=t[b],F=i[k],Z=i[M];
F!=null&&Vs(F,U[k],w,N,w.sorted),Z!=null&&Vs(Z,U[M],x,R,x.sorted),$.min=x.min,$.max=x.max}});for(let $ in i){let b=i[$],w=U[$];if(b.from==null&&(w==null||w.min==null)){let x=b.range(o,b.min==Me?null:b.
min,b.max==-Me?null:b.max,$);b.min=x[0],b.max=x[1]}}}for(let $ in i){let b=i[$];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let x=b.range(o,w.min,w.max,$);b.min=x[0],b.max=x[1]}}}
let d={},m=!1;for(let $ in i){let b=i[$],w=T[$];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let x=w.distr;w._min=x==3?Tn(w.min):x==4?Ir(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?
Tn(w.max):x==4?Ir(w.max,w.asinh):x==100?w.fwd(w.max):w.max,d[$]=m=!0}}if(m){y.forEach(($,b)=>{l==2?b>0&&d.y&&($._paths=null):d[$.scale]&&($._paths=null)});for(let $ in d)xo=!0,dt("setScale",$);vt&&j.left>=
0&&(Qn=Jt=!0)}for(let $ in U)U[$]=null}function Ef(i){let d=Qr(at-1,0,$t-1),m=Qr(ct+1,0,$t-1);for(;i[d]==null&&d>0;)d--;for(;i[m]==null&&m<$t-1;)m++;return[d,m]}function Cf(){if($t>0){let i=y.some(d=>d.
_focus)&&At!=hn.alpha;i&&(g.globalAlpha=At=hn.alpha),y.forEach((d,m)=>{if(m>0&&d.show&&(Ci(m,!1),Ci(m,!0),d._paths==null)){let $=At;At!=d.alpha&&(g.globalAlpha=At=d.alpha);let b=l==2?[0,t[m][0].length-
1]:Ef(t[m]);d._paths=d.paths(o,m,b[0],b[1]),At!=$&&(g.globalAlpha=At=$)}}),y.forEach((d,m)=>{if(m>0&&d.show){let $=At;At!=d.alpha&&(g.globalAlpha=At=d.alpha),d._paths!=null&&Pi(m,!1);{let b=d._paths!=
null?d._paths.gaps:null,w=d.points.show(o,m,at,ct,b),x=d.points.filter(o,m,w,b);(w||x)&&(d.points._paths=d.points.paths(o,m,at,ct,x),Pi(m,!0))}At!=$&&(g.globalAlpha=At=$),dt("drawSeries",m)}}),i&&(g.globalAlpha=
At=1)}}function Ci(i,d){let m=d?y[i].points:y[i];m._stroke=m.stroke(o,i),m._fill=m.fill(o,i)}function Pi(i,d){let m=d?y[i].points:y[i],{stroke:$,fill:b,clip:w,flags:x,_stroke:k=m._stroke,_fill:M=m._fill,
_width:N=m.width}=m._paths;N=Te(N*he,3);let R=null,F=N%2/2;d&&M==null&&(M=N>0?"#fff":k);let Z=m.pxAlign==1&&F>0;if(Z&&g.translate(F,F),!d){let me=Dt-N/2,fe=Gt-N/2,le=Pt+N,J=nn+N;R=new Path2D,R.rect(me,
fe,le,J)}d?Us(k,N,m.dash,m.cap,M,$,b,x,w):Pf(i,k,N,m.dash,m.cap,M,$,b,x,R,w),Z&&g.translate(-F,-F)}function Pf(i,d,m,$,b,w,x,k,M,N,R){let F=!1;M!=0&&G.forEach((Z,me)=>{if(Z.series[0]==i){let fe=y[Z.series[1]],
le=t[Z.series[1]],J=(fe._paths||Pl).band;Bn(J)&&(J=Z.dir==1?J[0]:J[1]);let B,Oe=null;fe.show&&J&&mp(le,at,ct)?(Oe=Z.fill(o,me)||w,B=fe._paths.clip):J=null,Us(d,m,$,b,Oe,x,k,M,N,R,B,J),F=!0}}),F||Us(d,
m,$,b,w,x,k,M,N,R)}let Ai=Ko|Zr;function Us(i,d,m,$,b,w,x,k,M,N,R,F){Mi(i,d,m,$,b),(M||N||F)&&(g.save(),M&&g.clip(M),N&&g.clip(N)),F?(k&Ai)==Ai?(g.clip(F),R&&g.clip(R),Fl(b,x),ql(i,w,d)):k&Zr?(Fl(b,x),
g.clip(F),ql(i,w,d)):k&Ko&&(g.save(),g.clip(F),R&&g.clip(R),Fl(b,x),g.restore(),ql(i,w,d)):(Fl(b,x),ql(i,w,d)),(M||N||F)&&g.restore()}function ql(i,d,m){m>0&&(d instanceof Map?d.forEach(($,b)=>{g.strokeStyle=
Dl=b,g.stroke($)}):d!=null&&i&&g.stroke(d))}function Fl(i,d){d instanceof Map?d.forEach((m,$)=>{g.fillStyle=Eo=$,g.fill(m)}):d!=null&&i&&g.fill(d)}function Af(i,d,m,$){let b=D[i],w;if($<=0)w=[0,0];else{
let x=b._space=b.space(o,i,d,m,$),k=b._incrs=b.incrs(o,i,d,m,$,x);w=Rm(d,m,k,$,x)}return b._found=w}function Gs(i,d,m,$,b,w,x,k,M,N){let R=x%2/2;S==1&&g.translate(R,R),Mi(k,x,M,N,k),g.beginPath();let F,
Z,me,fe,le=b+($==0||$==3?-w:w);m==0?(Z=b,fe=le):(F=b,me=le);for(let J=0;J<i.length;J++)d[J]!=null&&(m==0?F=me=i[J]:Z=fe=i[J],g.moveTo(F,Z),g.lineTo(me,fe));g.stroke(),S==1&&g.translate(-R,-R)}function Of(i){
let d=!0;return D.forEach((m,$)=>{if(!m.show)return;let b=T[m.scale];if(b.min==null){m._show&&(d=!1,m._show=!1,Co(!1));return}else m._show||(d=!1,m._show=!0,Co(!1));let w=m.side,x=w%2,{min:k,max:M}=b,
[N,R]=Af($,k,M,x==0?te:q);if(R==0)return;let F=b.distr==2,Z=m._splits=m.splits(o,$,k,M,N,R,F),me=b.distr==2?Z.map(B=>on[B]):Z,fe=b.distr==2?on[Z[1]]-on[Z[0]]:N,le=m._values=m.values(o,m.filter(o,me,$,
R,fe),$,R,fe);m._rotate=w==2?m.rotate(o,le,$,R):0;let J=m._size;m._size=en(m.size(o,le,$,i)),J!=null&&m._size!=J&&(d=!1)}),d}function Nf(i){let d=!0;return ki.forEach((m,$)=>{let b=m(o,$,Yn,i);b!=On[$]&&
(d=!1),On[$]=b}),d}function Lf(){for(let i=0;i<D.length;i++){let d=D[i];if(!d.show||!d._show)continue;let m=d.side,$=m%2,b,w,x=d.stroke(o,i),k=m==0||m==3?-1:1,[M,N]=d._found;if(d.label!=null){let St=d.
labelGap*k,Ht=rt((d._lpos+St)*he);Ti(d.labelFont[0],x,"center",m==2?"top":rc),g.save(),$==1?(b=w=0,g.translate(Ht,rt(Gt+nn/2)),g.rotate((m==3?-_s:_s)/2)):(b=rt(Dt+Pt/2),w=Ht);let eo=Qc(d.label)?d.label(
o,i,M,N):d.label;g.fillText(eo,b,w),g.restore()}if(N==0)continue;let R=T[d.scale],F=$==0?Pt:nn,Z=$==0?Dt:Gt,me=d._splits,fe=R.distr==2?me.map(St=>on[St]):me,le=R.distr==2?on[me[1]]-on[me[0]]:M,J=d.ticks,
B=d.border,Oe=J.show?J.size:0,ze=rt(Oe*he),pt=rt((d.alignTo==2?d._size-Oe-d.gap:d.gap)*he),ye=d._rotate*-_s/180,Ve=C(d._pos*he),qt=(ze+pt)*k,kt=Ve+qt;w=$==0?kt:0,b=$==1?kt:0;let Kt=d.font[0],ln=d.align==
1?zo:d.align==2?Fr:ye>0?zo:ye<0?Fr:$==0?"center":m==3?Fr:zo,_n=ye||$==1?"middle":m==2?"top":rc;Ti(Kt,x,ln,_n);let Ft=d.font[1]*d.lineGap,Yt=me.map(St=>C(a(St,R,F,Z))),sn=d._values;for(let St=0;St<sn.length;St++){
let Ht=sn[St];if(Ht!=null){$==0?b=Yt[St]:w=Yt[St],Ht=""+Ht;let eo=Ht.indexOf(`
`)==-1?[Ht]:Ht.split(/\n/gm);for(let Mt=0;Mt<eo.length;Mt++){let Ki=eo[Mt];ye?(g.save(),g.translate(b,w+Mt*Ft),g.rotate(ye),g.fillText(Ki,0,0),g.restore()):g.fillText(Ki,b,w+Mt*Ft)}}}J.show&&Gs(Yt,J.filter(
o,fe,i,N,le),$,m,Ve,ze,Te(J.width*he,3),J.stroke(o,i),J.dash,J.cap);let bn=d.grid;bn.show&&Gs(Yt,bn.filter(o,fe,i,N,le),$,$==0?2:1,$==0?Gt:Dt,$==0?nn:Pt,Te(bn.width*he,3),bn.stroke(o,i),bn.dash,bn.cap),
B.show&&Gs([Ve],[1],$==0?1:0,$==0?1:2,$==1?Gt:Dt,$==1?nn:Pt,Te(B.width*he,3),B.stroke(o,i),B.dash,B.cap)}dt("drawAxes")}function Co(i){y.forEach((d,m)=>{m>0&&(d._paths=null,i&&(l==1?(d.min=null,d.max=
null):d.facets.forEach($=>{$.min=null,$.max=null})))})}let Hl=!1,Js=!1,cl=[];function Rf(){Js=!1;for(let i=0;i<cl.length;i++)dt(...cl[i]);cl.length=0}function Po(){Hl||(Ep(Oi),Hl=!0)}function Df(i,d=!1){
Hl=!0,Js=d,i(o),Oi(),d&&cl.length>0&&queueMicrotask(Rf)}o.batch=Df;function Oi(){if(Rs&&(Tf(),Rs=!1),xo&&(wf(),xo=!1),Nl){if(Le(_,zo,Ee),Le(_,"top",nt),Le(_,Ml,te),Le(_,Tl,q),Le(v,zo,Ee),Le(v,"top",nt),
Le(v,Ml,te),Le(v,Tl,q),Le(p,Ml,vn),Le(p,Tl,Un),h.width=rt(vn*he),h.height=rt(Un*he),D.forEach(({_el:i,_show:d,_size:m,_pos:$,side:b})=>{if(i!=null)if(d){let w=b===3||b===0?m:0,x=b%2==1;Le(i,x?"left":"\
top",$-w),Le(i,x?"width":"height",m),Le(i,x?"top":"left",x?nt:Ee),Le(i,x?"height":"width",x?q:te),Gr(i,mo)}else Bt(i,mo)}),Dl=Eo=Fs=Ws=Is=js=Bs=zs=Hs=null,At=1,dl(!0),Ee!=vo||nt!=Gn||te!=mn||q!=Jn){Co(
!1);let i=te/mn,d=q/Jn;if(vt&&!Qn&&j.left>=0){j.left*=i,j.top*=d,Ao&&wn(Ao,rt(j.left),0,te,q),Oo&&wn(Oo,0,rt(j.top),te,q);for(let m=0;m<Qt.length;m++){let $=Qt[m];$!=null&&(Mo[m]*=i,To[m]*=d,wn($,en(Mo[m]),
en(To[m]),te,q))}}if(Ae.show&&!Ll&&Ae.left>=0&&Ae.width>0){Ae.left*=i,Ae.width*=i,Ae.top*=d,Ae.height*=d;for(let m in er)Le(Ro,m,Ae[m])}vo=Ee,Gn=nt,mn=te,Jn=q}dt("setSize"),Nl=!1}vn>0&&Un>0&&(g.clearRect(
0,0,h.width,h.height),dt("drawClear"),H.forEach(i=>i()),dt("draw")),Ae.show&&Ll&&(Wl(Ae),Ll=!1),vt&&Qn&&(Xn(null,!0,!1),Qn=!1),oe.show&&oe.live&&Jt&&(Zs(),Jt=!1),c||(c=!0,o.status=1,dt("ready")),al=!1,
Hl=!1}o.redraw=(i,d)=>{xo=d||!1,i!==!1?Ln(O,E.min,E.max):Po()};function Qs(i,d){let m=T[i];if(m.from==null){if($t==0){let $=m.range(o,d.min,d.max,i);d.min=$[0],d.max=$[1]}if(d.min>d.max){let $=d.min;d.
min=d.max,d.max=$}if($t>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;i==O&&m.distr==2&&$t>0&&(d.min=fn(d.min,t[0]),d.max=fn(d.max,t[0]),d.min==d.max&&d.max++),U[i]=d,Rs=!0,Po()}}o.setScale=Qs;
let Ks,Ys,Ao,Oo,Ni,Li,No,Lo,Ri,Di,Pe,qe,Nn=!1,gt=j.drag,ut=gt.x,ft=gt.y;vt&&(j.x&&(Ks=Xt(Zd,v)),j.y&&(Ys=Xt(Xd,v)),E.ori==0?(Ao=Ks,Oo=Ys):(Ao=Ys,Oo=Ks),Pe=j.left,qe=j.top);let Ae=o.select=et({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Ro=Ae.show?Xt(Yd,Ae.over?v:_):null;function Wl(i,d){if(Ae.show){for(let m in i)Ae[m]=i[m],m in er&&Le(Ro,m,i[m]);d!==!1&&dt("setSelect")}}o.setSelect=Wl;
function qf(i){if(y[i].show)tt&&Gr(je[i],mo);else if(tt&&Bt(je[i],mo),vt){let m=So?Qt[0]:Qt[i];m!=null&&wn(m,-10,-10,te,q)}}function Ln(i,d,m){Qs(i,{min:d,max:m})}function $n(i,d,m,$){d.focus!=null&&jf(
i),d.show!=null&&y.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=d.show,qf(w),l==2?(Ln(b.facets[0].scale,null,null),Ln(b.facets[1].scale,null,null)):Ln(b.scale,null,null),Po())}),m!==!1&&dt("setSeries",
i,d),$&&pl("setSeries",o,i,d)}o.setSeries=$n;function Ff(i,d){et(G[i],d)}function Hf(i,d){i.fill=ie(i.fill||null),i.dir=pe(i.dir,-1),d=d??G.length,G.splice(d,0,i)}function Wf(i){i==null?G.length=0:G.splice(
i,1)}o.addBand=Hf,o.setBand=Ff,o.delBand=Wf;function If(i,d){y[i].alpha=d,vt&&Qt[i]!=null&&(Qt[i].style.opacity=d),tt&&je[i]&&(je[i].style.opacity=d)}let xn,Rn,Zn,Do={focus:!0};function jf(i){if(i!=Zn){
let d=i==null,m=hn.alpha!=1;y.forEach(($,b)=>{if(l==1||b>0){let w=d||b==0||b==i;$._focus=d?null:w,m&&If(b,w?1:hn.alpha)}}),Zn=i,m&&Po()}}tt&&ko&&xt(uc,$e,i=>{j._lock||(Kn(i),Zn!=null&&$n(null,Do,!0,Ze.
setSeries))});function gn(i,d,m){let $=T[d];m&&(i=i/he-($.ori==1?nt:Ee));let b=te;$.ori==1&&(b=q,i=b-i),$.dir==-1&&(i=b-i);let w=$._min,x=$._max,k=i/b,M=w+(x-w)*k,N=$.distr;return N==3?Go(10,M):N==4?$p(
M,$.asinh):N==100?$.bwd(M):M}function Bf(i,d){let m=gn(i,O,d);return fn(m,t[0],at,ct)}o.valToIdx=i=>fn(i,t[0]),o.posToIdx=Bf,o.posToVal=gn,o.valToPos=(i,d,m)=>T[d].ori==0?s(i,T[d],m?Pt:te,m?Dt:0):r(i,
T[d],m?nn:q,m?Gt:0),o.setCursor=(i,d,m)=>{Pe=i.left,qe=i.top,Xn(null,d,m)};function qi(i,d){Le(Ro,zo,Ae.left=i),Le(Ro,Ml,Ae.width=d)}function Fi(i,d){Le(Ro,"top",Ae.top=i),Le(Ro,Tl,Ae.height=d)}let ul=E.
ori==0?qi:Fi,fl=E.ori==1?qi:Fi;function zf(){if(tt&&oe.live)for(let i=l==2?1:0;i<y.length;i++){if(i==0&&Ut)continue;let d=oe.values[i],m=0;for(let $ in d)pn[i][m++].firstChild.nodeValue=d[$]}}function Zs(i,d){
if(i!=null&&(i.idxs?i.idxs.forEach((m,$)=>{we[$]=m}):wp(i.idx)||we.fill(i.idx),oe.idx=we[0]),tt&&oe.live){for(let m=0;m<y.length;m++)(m>0||l==1&&!Ut)&&Vf(m,we[m]);zf()}Jt=!1,d!==!1&&dt("setLegend")}o.
setLegend=Zs;function Vf(i,d){let m=y[i],$=i==0&&ne==2?on:t[i],b;Ut?b=m.values(o,i,d)??An:(b=m.value(o,d==null?null:$[d],i,d),b=b==null?An:{_:b}),oe.values[i]=b}function Xn(i,d,m){Ri=Pe,Di=qe,[Pe,qe]=
j.move(o,Pe,qe),j.left=Pe,j.top=qe,vt&&(Ao&&wn(Ao,rt(Pe),0,te,q),Oo&&wn(Oo,0,rt(qe),te,q));let $,b=at>ct;xn=Me,Rn=null;let w=E.ori==0?te:q,x=E.ori==1?te:q;if(Pe<0||$t==0||b){$=j.idx=null;for(let k=0;k<
y.length;k++){let M=Qt[k];M!=null&&wn(M,-10,-10,te,q)}ko&&$n(null,Do,!0,i==null&&Ze.setSeries),oe.live&&(we.fill($),Jt=!0)}else{let k,M,N;l==1&&(k=E.ori==0?Pe:qe,M=gn(k,O),$=j.idx=fn(M,t[0],at,ct),N=I(
t[0][$],E,w,0));let R=-10,F=-10,Z=0,me=0,fe=!0,le="",J="";for(let B=l==2?1:0;B<y.length;B++){let Oe=y[B],ze=we[B],pt=ze==null?null:l==1?t[B][ze]:t[B][1][ze],ye=j.dataIdx(o,B,$,M),Ve=ye==null?null:l==1?
t[B][ye]:t[B][1][ye];if(Jt=Jt||Ve!=pt||ye!=ze,we[B]=ye,B>0&&Oe.show){let qt=ye==null?-10:ye==$?N:I(l==1?t[0][ye]:t[B][0][ye],E,w,0),kt=Ve==null?-10:Y(Ve,l==1?T[Oe.scale]:T[Oe.facets[1].scale],x,0);if(ko&&
Ve!=null){let Kt=E.ori==1?Pe:qe,ln=it(hn.dist(o,B,ye,kt,Kt));if(ln<xn){let _n=hn.bias;if(_n!=0){let Ft=gn(Kt,Oe.scale),Yt=Ve>=0?1:-1,sn=Ft>=0?1:-1;sn==Yt&&(sn==1?_n==1?Ve>=Ft:Ve<=Ft:_n==1?Ve<=Ft:Ve>=Ft)&&
(xn=ln,Rn=B)}else xn=ln,Rn=B}}if(Jt||So){let Kt,ln;E.ori==0?(Kt=qt,ln=kt):(Kt=kt,ln=qt);let _n,Ft,Yt,sn,bn,St,Ht=!0,eo=_t.bbox;if(eo!=null){Ht=!1;let Mt=eo(o,B);Yt=Mt.left,sn=Mt.top,_n=Mt.width,Ft=Mt.
height}else Yt=Kt,sn=ln,_n=Ft=_t.size(o,B);if(St=_t.fill(o,B),bn=_t.stroke(o,B),So)B==Rn&&xn<=hn.prox&&(R=Yt,F=sn,Z=_n,me=Ft,fe=Ht,le=St,J=bn);else{let Mt=Qt[B];Mt!=null&&(Mo[B]=Yt,To[B]=sn,gc(Mt,_n,Ft,
Ht),hc(Mt,St,bn),wn(Mt,en(Yt),en(sn),te,q))}}}}if(So){let B=hn.prox,Oe=Zn==null?xn<=B:xn>B||Rn!=Zn;if(Jt||Oe){let ze=Qt[0];ze!=null&&(Mo[0]=R,To[0]=F,gc(ze,Z,me,fe),hc(ze,le,J),wn(ze,en(R),en(F),te,q))}}}
if(Ae.show&&Nn)if(i!=null){let[k,M]=Ze.scales,[N,R]=Ze.match,[F,Z]=i.cursor.sync.scales,me=i.cursor.drag;if(ut=me._x,ft=me._y,ut||ft){let{left:fe,top:le,width:J,height:B}=i.select,Oe=i.scales[F].ori,ze=i.
posToVal,pt,ye,Ve,qt,kt,Kt=k!=null&&N(k,F),ln=M!=null&&R(M,Z);Kt&&ut?(Oe==0?(pt=fe,ye=J):(pt=le,ye=B),Ve=T[k],qt=I(ze(pt,F),Ve,w,0),kt=I(ze(pt+ye,F),Ve,w,0),ul(dn(qt,kt),it(kt-qt))):ul(0,w),ln&&ft?(Oe==
1?(pt=fe,ye=J):(pt=le,ye=B),Ve=T[M],qt=Y(ze(pt,Z),Ve,x,0),kt=Y(ze(pt+ye,Z),Ve,x,0),fl(dn(qt,kt),it(kt-qt))):fl(0,x)}else tr()}else{let k=it(Ri-Ni),M=it(Di-Li);if(E.ori==1){let Z=k;k=M,M=Z}ut=gt.x&&k>=
gt.dist,ft=gt.y&&M>=gt.dist;let N=gt.uni;N!=null?ut&&ft&&(ut=k>=N,ft=M>=N,!ut&&!ft&&(M>k?ft=!0:ut=!0)):gt.x&&gt.y&&(ut||ft)&&(ut=ft=!0);let R,F;ut&&(E.ori==0?(R=No,F=Pe):(R=Lo,F=qe),ul(dn(R,F),it(F-R)),
ft||fl(0,x)),ft&&(E.ori==1?(R=No,F=Pe):(R=Lo,F=qe),fl(dn(R,F),it(F-R)),ut||ul(0,w)),!ut&&!ft&&(ul(0,0),fl(0,0))}if(gt._x=ut,gt._y=ft,i==null){if(m){if(Qi!=null){let[k,M]=Ze.scales;Ze.values[0]=k!=null?
gn(E.ori==0?Pe:qe,k):null,Ze.values[1]=M!=null?gn(E.ori==1?Pe:qe,M):null}pl(Hr,o,Pe,qe,te,q,$)}if(ko){let k=m&&Ze.setSeries,M=hn.prox;Zn==null?xn<=M&&$n(Rn,Do,!0,k):xn>M?$n(null,Do,!0,k):Rn!=Zn&&$n(Rn,
Do,!0,k)}}Jt&&(oe.idx=$,Zs()),d!==!1&&dt("setCursor")}let Dn=null;Object.defineProperty(o,"rect",{get(){return Dn==null&&dl(!1),Dn}});function dl(i=!1){i?Dn=null:(Dn=v.getBoundingClientRect(),dt("sync\
Rect",Dn))}function Hi(i,d,m,$,b,w,x){j._lock||Nn&&i!=null&&i.movementX==0&&i.movementY==0||(Xs(i,d,m,$,b,w,x,!1,i!=null),i!=null?Xn(null,!0,!0):Xn(d,!0,!1))}function Xs(i,d,m,$,b,w,x,k,M){if(Dn==null&&
dl(!1),Kn(i),i!=null)m=i.clientX-Dn.left,$=i.clientY-Dn.top;else{if(m<0||$<0){Pe=-10,qe=-10;return}let[N,R]=Ze.scales,F=d.cursor.sync,[Z,me]=F.values,[fe,le]=F.scales,[J,B]=Ze.match,Oe=d.axes[0].side%
2==1,ze=E.ori==0?te:q,pt=E.ori==1?te:q,ye=Oe?w:b,Ve=Oe?b:w,qt=Oe?$:m,kt=Oe?m:$;if(fe!=null?m=J(N,fe)?a(Z,T[N],ze,0):-10:m=ze*(qt/ye),le!=null?$=B(R,le)?a(me,T[R],pt,0):-10:$=pt*(kt/Ve),E.ori==1){let Kt=m;
m=$,$=Kt}}M&&(d==null||d.cursor.event.type==Hr)&&((m<=1||m>=te-1)&&(m=fo(m,te)),($<=1||$>=q-1)&&($=fo($,q))),k?(Ni=m,Li=$,[No,Lo]=j.move(o,m,$)):(Pe=m,qe=$)}let er={width:0,height:0,left:0,top:0};function tr(){
Wl(er,!1)}let Wi,Ii,ji,Bi;function zi(i,d,m,$,b,w,x){Nn=!0,ut=ft=gt._x=gt._y=!1,Xs(i,d,m,$,b,w,x,!0,!1),i!=null&&(xt(Wr,Vr,Vi,!1),pl(ac,o,No,Lo,te,q,null));let{left:k,top:M,width:N,height:R}=Ae;Wi=k,Ii=
M,ji=N,Bi=R}function Vi(i,d,m,$,b,w,x){Nn=gt._x=gt._y=!1,Xs(i,d,m,$,b,w,x,!1,!0);let{left:k,top:M,width:N,height:R}=Ae,F=N>0||R>0,Z=Wi!=k||Ii!=M||ji!=N||Bi!=R;if(F&&Z&&Wl(Ae),gt.setScale&&F&&Z){let me=k,
fe=N,le=M,J=R;if(E.ori==1&&(me=M,fe=R,le=k,J=N),ut&&Ln(O,gn(me,O),gn(me+fe,O)),ft)for(let B in T){let Oe=T[B];B!=O&&Oe.from==null&&Oe.min!=Me&&Ln(B,gn(le+J,B),gn(le,B))}tr()}else j.lock&&(j._lock=!j._lock,
Xn(d,!0,i!=null));i!=null&&(yo(Wr,Vr),pl(Wr,o,Pe,qe,te,q,null))}function Uf(i,d,m,$,b,w,x){if(j._lock)return;Kn(i);let k=Nn;if(Nn){let M=!0,N=!0,R=10,F,Z;E.ori==0?(F=ut,Z=ft):(F=ft,Z=ut),F&&Z&&(M=Pe<=
R||Pe>=te-R,N=qe<=R||qe>=q-R),F&&M&&(Pe=Pe<No?0:te),Z&&N&&(qe=qe<Lo?0:q),Xn(null,!0,!0),Nn=!1}Pe=-10,qe=-10,we.fill(null),Xn(null,!0,!0),k&&(Nn=k)}function Ui(i,d,m,$,b,w,x){j._lock||(Kn(i),qs(),tr(),
i!=null&&pl(fc,o,Pe,qe,te,q,null))}function Gi(){D.forEach(Dm),Ds(o.width,o.height,!0)}ho(bs,Uo,Gi);let qo={};qo.mousedown=zi,qo.mousemove=Hi,qo.mouseup=Vi,qo.dblclick=Ui,qo.setSeries=(i,d,m,$)=>{let b=Ze.
match[2];m=b(o,d,m),m!=-1&&$n(m,$,!0,!1)},vt&&(xt(ac,v,zi),xt(Hr,v,Hi),xt(cc,v,i=>{Kn(i),dl(!1)}),xt(uc,v,Uf),xt(fc,v,Ui),Xr.add(o),o.syncRect=dl);let Il=o.hooks=e.hooks||{};function dt(i,d,m){Js?cl.push(
[i,d,m]):i in Il&&Il[i].forEach($=>{$.call(null,o,d,m)})}(e.plugins||[]).forEach(i=>{for(let d in i.hooks)Il[d]=(Il[d]||[]).concat(i.hooks[d])});let Ji=(i,d,m)=>m,Ze=et({key:null,setSeries:!1,filters:{
pub:vc,sub:vc},scales:[O,y[1]?y[1].scale:null],match:[xc,xc,Ji],values:[null,null]},j.sync);Ze.match.length==2&&Ze.match.push(Ji),j.sync=Ze;let Qi=Ze.key,nr=bu(Qi);function pl(i,d,m,$,b,w,x){Ze.filters.
pub(i,d,m,$,b,w,x)&&nr.pub(i,d,m,$,b,w,x)}nr.sub(o);function Gf(i,d,m,$,b,w,x){Ze.filters.sub(i,d,m,$,b,w,x)&&qo[i](null,d,m,$,b,w,x)}o.pub=Gf;function Jf(){nr.unsub(o),Xr.delete(o),Vn.clear(),Jr(bs,Uo,
Gi),f.remove(),$e?.remove(),dt("destroy")}o.destroy=Jf;function or(){dt("init",e,t),Si(t||e.data,!1),U[O]?Qs(O,U[O]):qs(),Ll=Ae.show&&(Ae.width>0||Ae.height>0),Qn=Jt=!0,Ds(e.width,e.height)}return y.forEach(
xi),D.forEach(Mf),n?n instanceof HTMLElement?(n.appendChild(f),or()):n(o,or):or(),o}ht.assign=et;ht.fmtNum=ri;ht.rangeNum=ws;ht.rangeLog=xs;ht.rangeAsinh=li;ht.orient=go;ht.pxRatio=he;ht.join=Tp;ht.fmtDate=
ai,ht.tzDate=Fp;ht.sync=bu;{ht.addGap=wm,ht.clipGaps=Ms;let e=ht.paths={points:Su};e.linear=Tu,e.stepped=xm,e.bars=km,e.spline=Mm}var Au=150,el=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],tl=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function _o(e){let{title:t,times:n,lines:o,format:l,log:s}=e,
r=xe(null),a=xe(void 0),c=xe(e),[f,h]=K(null);c.current=e,Ue(()=>{let p=r.current,_=new ht({...qm(()=>c.current,h),width:p.clientWidth,height:Au},[[]],p);a.current=_;let v=new ResizeObserver(()=>_.setSize(
{width:p.clientWidth,height:Au})),S=()=>_.redraw(!1,!0);return v.observe(p),addEventListener("theme",S),document.fonts.ready.then(S),()=>{v.disconnect(),removeEventListener("theme",S),_.destroy()}},[]),
Ue(()=>{let p=o.map(({values:_})=>s?_.map(v=>v===null?v:Math.max(v,el[0])):_);a.current?.setData([n,...p])},[n]);let g=({values:p})=>(f===null?p.findLast(_=>_!==null):p[f])??null;return u`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]&&jt(n[f])}</div>
		</header>
		<div class="legend">
			${o.map(p=>u`
				<span class="key ${p.colour}">${p.label} <b>${l(g(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function qm(e,t){let{lines:n,log:o,tick:l}=e(),s={stroke:()=>tl("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(a,c,f)=>{let h=Math.min(el.findLastIndex(p=>p<=(c??.01)),el.length-2),g=el.find((p,_)=>_>h&&p>=(f??1))??f;return[el[Math.max(h,0)],g]}}:{
range:(a,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...s,size:26,space:70,grid:{show:!1},values:(a,c,f,h,g)=>c.map(p=>g>=86400||gl(p)==="00:00"?Ca(p):gl(p))},{...s,size:60,space:28,grid:{stroke:()=>tl(
"line"),width:1},values:(a,c)=>c.map(f=>f===null?"":l(f)),...o&&{splits:(a,c,f,h)=>el.filter(g=>g>=f&&g<=h),filter:(a,c)=>c}}],series:[{},...n.map(a=>({width:1.5,stroke:()=>tl(a.colour),dash:a.dashed?
[4,4]:void 0,fill:a.filled?()=>`${tl(a.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>tl(a.colour),filter:Fm}}))],hooks:{setCursor:[a=>t(a.cursor.idx??null)],draw:[a=>Hm(a,e().marks)]}}}function Fm(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,l)=>o!==null&&(n[l-1]??n[l+1]??null)===null?[l]:[])}function Hm(e,t){let{ctx:n,bbox:o}=e,l=ht.pxRatio;n.save(),n.strokeStyle=n.fillStyle=tl("muted"),
n.lineWidth=l,n.font=`${10*l}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*l,3*l]);let s=-1/0;for(let{at:r,kind:a}of t){let c=Math.min(Math.round(e.valToPos(r,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*l);f-s>40*l&&n.fillText(a,s=f,o.top)}n.restore()}var Ou=[["hour","Hour"],["day","Day"],["week","Week"]];function Cn(e){return Ou.some(([t])=>t===e.range)?e.range:"hour"}function Pn({range:e}){return u`<${Ho} label="Time range" options=${Ou} param="range" value=${e} />`}
function nl(e,t){return Q(ke("history",{range:e,...t}),e==="hour"?Qe*2:mt)}function Ps(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,l)=>o+l)*60/(n.length*e.step):null}var Wm=30;function hi(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Wm),0)}function Nu(e){let{from:t,step:n,pushed:o}=e,l=Sn()-(t+(o.length-1)*n),s=o.
length-+(l<30),r=hi(o,s),a=f=>(f??[]).slice(r,s),c=f=>a(f.map((h,g)=>h===null?h:h*60/(g===f.length-1?Math.min(l,n):n)));return{times:a(o).map((f,h)=>t+(r+h)*n),pushed:c(o),done:c(e.done),failed:c(e.failed),
postponed:c(e.postponed),waiting:a(e.waiting),wait_p50:a(e.wait_p50),wait_p95:a(e.wait_p95),run_p50:a(e.run_p50),run_p95:a(e.run_p95)}}function ol({history:e,backlog:t=!0}){let{data:n}=e,o=Wt(()=>n&&Nu(
n),[n]);if(!n||!o)return u`<div class="plots absent"><${ce} of=${e} /></div>`;if(!n.tracked)return u`<${X}>
			<${re} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let l={times:o.times,marks:n.marks,format:bt,tick:ro},s=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return u`<div class="plots">
		<${_o} key=${s.length} ...${l} title="Jobs a minute" lines=${s} />
		${t&&u`<${_o} ...${l} title="Backlog" lines=${r} />`}
	</div>`}function ll({history:{data:e}}){let t=Wt(()=>e&&Nu(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Je,tick:Je,log:!0},o=(l,s)=>[{label:"p95",colour:"faint",values:s},
{label:"p50",colour:"accent",values:l}];return u`<div class="plots">
		<${_o} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${_o} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var $i=["concurrency","rate","group_concurrency","group_rate"],Lu=e=>e.endsWith("rate");function Ru(e,t){let n=e[t];return n?typeof n=="string"?n:`${W(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Du({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,l=$i.filter(a=>t[a]||n[a]);if(l.length===0&&!o)return null;let s=l.map(a=>[vl(a),u`<div class="limit">
		<b>${Ru(t,a)}</b>
		${t[a]!==n[a]&&u`<span class="muted">in place of ${Ru(n,a)}</span>`}
		${e.waits_for===a&&u`<${Ke} tone="accent">Reached<//>`}
	</div>`]);return u`<${X} title="Limits" aside="for the whole cluster">
		<${cn} rows=${s} />
		${o&&u`<footer>
			<span>The override ends <${Xe} at=${o} /></span>
			<${Tt} verb="End override" act=${async()=>(await Be("DELETE",ve("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function qu({queue:{queue:e,limits:t,configured_limits:n}}){let o=async s=>{let r=$i.filter(c=>s[c]!=="").map(c=>[c,Lu(c)?s[c].replace(/^0$/,""):Number(s[c])]),a=Number(s.for);return await Be("\
POST",ve("queues",e,"limits"),{for:a,...Object.fromEntries(r)}),`The limits of ${e} are changed for ${wt(a)}.`},l=$i.map(s=>u`<${Rr} label=${vl(s)}>
		<input name=${s} autocomplete="off" placeholder=${n[s]||"no limit"}
			...${Lu(s)?{}:{type:"number",min:0}}
			defaultValue=${t[s]===n[s]?"":String(t[s]||0)} />
	<//>`);return u`<${xl} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${l}</div>
		<${kl} />
	<//>`}function Fu({queue:e}){return u`<${xl} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await Be("POST",ve("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${wt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${kl} />
	<//>`}function Hu({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&u`<span class="muted">resumes <${Xe} at=${o} /></span>`}function As({pending:e,delayed:t,reserved:n,failed:o,completed:l}){return{ready:e,delayed:t,reserved:n,failed:o,completed:l}}function Wu({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Wo(
e),l=Q(ke("queues",{match:e.match,order:n,limit:yt,offset:o||""}),Ie),s=Q("history/queues?range=hour",mt),{data:r}=l,a=[["load","Fullest"],["name","A to Z"]],c=e.match?u`<${re} title="No queue has such a name">Try a shorter part of it.<//>`:
u`<${gi} />`;return u`<${de} title="Queues">
			<${Zt} label="Find a queue" value=${e.match} />
			<${Ho} label="Order" param="order" value=${n} options=${a} />
		<//>
		<${X}>
			${!r&&u`<${ce} of=${l} />`}
			${r?.total===0&&c}
			${!!r?.total&&u`
				<${_i} queues=${r.queues} unserved=${t.unserved} hour=${s.data} />
				<${Io} from=${o} total=${r.total} />
			`}
		<//>`}function gi(){return u`<${re} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Os({queue:e,unserved:t}){if(e.paused)return u`<${Ke} tone="warn">Paused<//>`;if(t.includes(e.queue))return u`<${Ke} tone="bad">No worker<//>`;if(e.held_until)return u`<${Ke} tone="warn">Held<//>`;
let n=e.waits_for;return n&&u`<span class="badge accent" title="Its jobs wait for ${Wn(n)}">
		${us(n)}
	</span>`}var Iu=e=>e.paused||!!e.held_until;function _i({queues:e,unserved:t,hour:n,brief:o}){let l=new Map(n?.rows.map(c=>[c.queue,c])),s=(c,f,h)=>({title:c,style:`number w6 ${h}`,cell:g=>u`<${Mn} n=${As(
g)[f]} href=${A("jobs",{queue:g.queue,state:f})}
			label="${c.toLowerCase()} in ${g.queue}" tone=${f==="failed"?"bad":void 0} />`}),r=c=>{let f=l.get(c.queue);return f&&n?.seconds?bt(f.done*60/n.seconds):We},a=[{title:"Queue",cell:c=>u`<div class="with-badge">
				<a class="row" href=${A("queue",{name:c.queue})}>${c.queue}</a>
				<${Os} queue=${c} unserved=${t} />
			</div>`},s("Ready","ready",""),!o&&s("Delayed","delayed","medium"),!o&&s("Running","reserved","medium"),s("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:c=>c.oldest_pending_at?
It(c.oldest_pending_at):u`<span class="faint">${We}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:c=>Je(l.get(c.queue)?.run_p95??
null)},!o&&lt()&&{title:"Actions",style:"buttons w7 medium",cell:c=>u`<${bl} kind="queues" name=${c.queue} paused=${Iu(c)} style="small" />`}];return u`<${Ye} label="Queues" columns=${a} rows=${e}
		id=${c=>c.queue} />`}function ju({params:e,overview:t}){let{name:n=""}=e,o=Q(ve("queues",n),Ie),l=Cn(e),s=nl(l,{queue:n}),r=In({queue:n}),{data:a}=o,c=a&&u`
		<${Os} queue=${a} unserved=${t.unserved} /><${Hu} queue=${a} />
	`,f=u`<${de} title=${n} above=${["Queues",A("queues")]} badge=${c}>
		${a&&u`
			<${bl} kind="queues" name=${n} paused=${Iu(a)} />
			${t.limits&&u`<${Fu} queue=${n} /><${qu} queue=${a} />`}
			<${Pn} range=${l} />
		`}
	<//>`;if(!a)return u`${f}<${ce} of=${o} />`;let h=p=>({value:W(As(a)[p]),href:A("jobs",{queue:n,state:p})}),g=a.waits_for?/pause|hold/.test(a.waits_for)?"a resume":"a limit":"a process";return u`${f}
		<div class="figures">
			<${Se} label="Ready" ...${h("ready")} note="wait for ${g}" />
			<${Se} label="Oldest wait" value=${a.oldest_pending_at?It(a.oldest_pending_at):We}
				note="of those" />
			<${Se} label="Delayed" ...${h("delayed")} note="are not due yet" />
			<${Se} label="Running" ...${h("reserved")} note="now" />
			<${Se} label="Failed" ...${h("failed")} note="wait for you"
				tone=${a.failed?"bad":void 0} />
			<${Se} label="Completed" ...${h("completed")} note="are kept" />
		</div>
		<div class="restraints"><${Du} queue=${a} /><${lc} queue=${a} /></div>
		<${ol} history=${s} />
		<${ll} history=${s} />
		<${jn} polled=${r} filter=${{queue:n}} />`}var Ns=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Bu(e,t){let n=ke("jobs",e),[o,l]=K(Ns(n)),s=xe(o),r=xe(new AbortController),a=h=>l(s.current=h);async function c(h,g){
r.current.abort();let{signal:p}=r.current=new AbortController;for(let _=h;_.searching;){try{let v=Math.min(g-_.jobs.length,4*yt),S=await Fn(ke("jobs",{...e,limit:v,cursor:_.cursor??""}),p),C=new Set(_.
jobs.map(y=>y.id)),P=[..._.jobs,...S.jobs.filter(y=>!C.has(y.id))];_={of:n,jobs:P,scanned:_.scanned+S.scanned,total:S.total,cursor:S.next_cursor,requests:_.requests+1,searching:S.next_cursor!==null&&P.
length<g}}catch(v){_={...s.current,searching:!1,problem:ot(v)}}if(p.aborted)return;a(_)}}Ue(()=>{a(Ns(n));let h=xr(async(g,p)=>{let{jobs:_,requests:v,searching:S,cursor:C,problem:P}=s.current,y=v<=1&&
!S&&(C===null||_.length>=yt||!!P);(p||y&&!ls(t.current))&&await c(Ns(n),Math.max(_.length,yt))},Ie*1.5);return()=>{h(),r.current.abort()}},[n]);let f=o.of===n?o:Ns(n);return kr(f.searching&&f.requests===
0),{...f,more(){a({...f,searching:!0,problem:void 0}),c(s.current,f.jobs.length+yt)},stop(){r.current.abort(),a({...s.current,searching:!1})}}}var Vu={q:"Anywhere",id:"Id",name:"Name",tag:"Tag",group:"Group",text:"Payload",error:"Error"},zu={...Vu,q:"Search",queue:"Queue",reason:"Reason",unnamed:"Name"};function Uu({params:e,overview:t}){let n=Object.
fromEntries(Object.entries(e).filter(([L,H])=>H&&(L==="state"||Object.hasOwn(zu,L)))),{queue:o,state:l,reason:s,name:r,unnamed:a,group:c}=n,f=Object.keys(n).filter(L=>L!=="queue"&&L!=="state"),{data:h}=Q(
o?ve("queues",o):"",Ie),g=o?h?.queue===o&&As(h):t.jobs,p=l==="failed"&&f.every(L=>L==="name"||L==="unnamed"),_=In(p||s?{queue:o,name:r,unnamed:a}:void 0),v=xe(null),S=Bu(n,v),C=_.data?.reasons.find(({
key:L})=>L===s)?.reason??S.jobs[0]?.reason??"",P={...n,reason:Hn(C)||"as chosen",unnamed:"none"},y=Object.entries(zu).filter(([L])=>n[L]).map(([L,H])=>({key:L,label:H,value:P[L]})),D=[["State",io[l]],
["Queue",!o&&"all"],...y.map(({label:L,value:H})=>[L,H])],T=o&&h&&u`<${Os} queue=${h} unserved=${t.unserved} />`,G=f.length===0&&g,O=S.jobs.some(L=>L.waits_for==="group_hold");return u`<${de} title="Jobs" above=${o&&
[o,A("queue",{name:o})]} badge=${T}>
			${o&&c&&t.limits&&u`<${qr} queue=${o} group=${c} held=${O} />`}
			<${nc} filter=${n} described=${D} />
		<//>
		<${Im} queue=${o} />
		${y.length>0&&u`<div class="chips">
			${y.map(({key:L,label:H,value:ee})=>u`<a class="chip" href=${He({[L]:""})} title=${ee}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${H}</span>
				<bdi>${ee}</bdi>
				<${Lt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${He({state:"",reason:""})} aria-current=${!l}>
				All <span>${G&&W(Object.values(G).reduce((L,H)=>L+H))}</span>
			</a>
			${Object.entries(io).map(([L,H])=>u`
				<a aria-current=${L===l} href=${He({state:L,reason:L==="failed"?s:""})}>
					${H} <span>${G&&W(G[L])}</span>
				</a>
			`)}
		</nav>
		${p&&(_.data?.reasons.length??0)>1&&u`
			<${jn} polled=${_} filter=${n} most=${4} />
		`}
		<div ref=${v}><${Bm} results=${S} state=${l} narrowed=${f.length>0} /></div>`}function Im({queue:e=""}){let[t,n]=K(e),[o,l]=K(!1);Ot(()=>n(e),[e]);let s=Q(o?ke("queues",{match:t.trim(),order:"load",
limit:20}):"",mt);function r(a){a.preventDefault();let{field:c,words:f}=a.target;ns(He({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return u`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Search by id, name, tag, payload or error" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Vu).map(([a,c])=>u`<option value=${a}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${a=>n(a.currentTarget.value)}
			onFocus=${()=>l(!0)} onBlur=${()=>l(!1)} />
		<datalist id="queues">${s.data?.queues.map(a=>u`<option value=${a.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var jm=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function Bm({results:e,state:t="",narrowed:n}){let{jobs:o,searching:l,
cursor:s,scanned:r,total:a,requests:c,problem:f}=e,h=[{title:"Job",cell:_=>u`<${zm} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>u`<a class="quiet" href=${He({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Bo(_)?`${_.attempts}/${Bo(_)}`:_.attempts},{title:jm.get(t)??"When",style:"number w7 muted",cell:_=>u`<${Xe} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},lt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>u`<${ds} job=${_} inRow />`}],g=c>0&&s!==null,p=n?`${se(o.length,"job")} found in ${W(r)} of ${W(Math.
max(a,r))}`:`${W(o.length)} of ${W(a)}`;return u`<${X}>
		${f&&(ot(f).status===404?u`<${re} title="No queue has this name">
				Look in <a href=${He({queue:""})}>all queues</a>, or see <a href=${A("queues")}>their names</a>.
			<//>`:u`<${be} tone="bad">${_e(f.message)}<//>`)}
		${n&&g&&u`<div class="searching" role="status">
			<span>${l?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(r/(a||1),1)}></progress>
			<button class="small" onClick=${l?e.stop:e.more}>
				${l?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&u`
			<${Ye} label="Jobs" columns=${h} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?p:se(o.length,"job")}</span>
				${g&&u`
					<button aria-disabled=${l} onClick=${()=>l||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&u`<div class="loading"></div>`}
		${o.length===0&&s===null&&u`<${Um} state=${t} narrowed=${n} />`}
	<//>`}function zm({job:e,withState:t}){let n=Wt(()=>Qa(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Wn(e.waits_for)}`;return u`<div class="with-badge">
			<a class="row" href=${Nt(e)}>${e.name?u`<${an} name=${e.name} />`:e.id}</a>
			${t&&u`<${Ke} tone=${fs[e.state]}>${io[e.state]}<//>`}
			${e.stopping&&u`<${Ke} tone="warn">Stopping<//>`}
		</div>
		${n&&u`<p class="arguments">${n}</p>`}
		${(e.group||o)&&u`<p class="grouped muted">
			${e.group&&u`<a class="tag" href=${He({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&u`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${Hn(e.reason)}</p>
		`}`}var Vm=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function Um({state:e,narrowed:t}){if(t)return u`<${re} title="No job matches">
			${e?u`Remove a filter, or <a href=${He({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=Vm.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return u`<${re} title=${n}>${o}<//>`}function Ju({params:{prefix:e,from:t},overview:n}){return n.locks?u`<${de} title="Locks"><${Zt} label="Name begins with" param="prefix" value=${e} /><//>
		<${Gm} />
		<${Jm} prefix=${e} from=${t} />`:u`<${de} title="Locks" />
			<${X}>
				<${re} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${A("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Gu=.9;function Gm(){let{data:e}=Q("kv",Ie);if(!e)return u`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:l,totals:s}=e,r=Object.entries({locks:t,values:n}).map(
([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${rn(f.bytes)} of ${rn(o.bytes)}`})),a=`of at most ${ro(o.keys)}`;return u`${r.map(({name:c,share:f})=>f>=Gu&&u`<${be} tone="warn">
			<b>The space for ${c} is ${vr(f)} full.</b> Nothing is evicted: what does not fit is refused.
		<//>`)}
		<div class="figures">
			<${Se} label="Locks held" value=${W(t.keys)} note=${a} />
			<${Se} label="Waiters" value=${W(l)} note="on this node" />
			<${Se} label="Locks taken" value=${W(s.acquired)}
				note="so far; ${ro(s.forced)} freed by force" />
			<${Se} label="Values" value=${W(n.keys)} note=${a} />
			${r.map(({name:c,share:f,note:h})=>u`<${Se} label="Used by ${c}" value=${vr(f)}
				note=${h} tone=${f>=Gu?"warn":void 0} />`)}
		</div>`}function Jm({prefix:e,from:t}){let n=Q(ke("locks",{prefix:e,cursor:t,limit:yt}),Ie),o=jo();if(!n.data)return u`<${X}><${ce} of=${n} /><//>`;let{locks:l,cursor:s,now:r}=n.data,a=[{title:"Lock",
style:"lock",cell:({name:c})=>u`<${Ym} name=${c} />`},{title:"Holder",style:"holder",cell:({origin:c,node:f,owner:h})=>u`<${Zm} origin=${c} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(f)}</bdi> as <bdi>${h}</bdi></p>`},bi("Held for","w7",({since:c})=>u`
			<time datetime=${c} title="Since ${jt(st(c))}">${It(c)}</time>
		`),bi("Expires","w9",c=>u`<${Xm} lock=${c} at=${r} />`),bi("Fence","w8 muted",({fence:c})=>u`<span title="Fencing number ${c}">${c}</span>`),lt()&&{title:"Actions",style:"buttons w6",cell:c=>u`<${eh} lock=${c} />`}];
return u`<div class="locks"><${X}>
		${l.length===0?u`<${Qm} prefix=${e} paged=${!!(t||s)} />`:u`<${Ye} label="Locks" columns=${a} rows=${l}
				id=${c=>c.name} />`}
		${(t||s)&&u`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&u`<a class="button" href=${He({from:""})}>First</a>`}
				${s&&u`<a class="button" href=${He({from:s})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function bi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>u`<p class="repeated">${e}</p>${n(o)}`}}function Qm({prefix:e,paged:t}){return t?u`<${re} title="No lock on this page">Those that were here have ended.<//>`:
e?u`<${re} title="No lock has a name that begins so">
			Capitals count, and Laravel's names begin with the prefix of its cache.
			See <a href=${He({prefix:""})}>all locks</a>.
		<//>`:u`<${re} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Km=[["laravel_unique_job:","Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function Ym({name:e}){let[t,n]=Km.find(([l])=>e.includes(
l))??[];if(!t)return u`<bdi>${Ls(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return u`<bdi><span class="muted">${Ls(o)}</span>${Ls(e.slice(o.length))}</bdi>
		<a class="tag" href=${He({prefix:o,from:""})}>${n}</a>`}function Ls(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>u`${t}<wbr />`)}function Zm({origin:e}){if(!e)return u`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,l=t==="job"?Nt(e):t==="schedule"&&A("schedule",{name:n}),s=u`<${an} name=${n||o} />`;return u`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${l?u`<a href=${l}>${s}</a>`:s}
	</div>`}function Xm({lock:{expires_in:e,tied:t},at:n}){let o=st(n)+(e??0),l=o-Sn()<1?"now":`in ${wt(o-Sn())}`;return u`${e===null?"never":u`<span title=${jt(o)}>${l}</span>`}
		${t&&u`<p class="muted">ends with attempt</p>`}`}function eh({lock:{name:e,owner:t,fence:n}}){let o=async()=>{let s=await Be("POST","locks/force-release",{name:e,fence:n});return s.ok?{text:"Release\
d the lock."}:s.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},l=u`<b><bdi>${Ls(e)}</bdi></b> is held by <bdi>${t}</bdi>, who is neither stopped nor
		told. Another can take the lock at once, so the work that it guards may run twice at the same time.`;return u`<${Tt} verb="Release" of=${e} style="small" act=${o} ask=${["Release this lock?",l]} />`}var th=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Qu=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Ku=e=>Q(ke("history/names",{range:e}),Qe*2),Yu=(e,t)=>t?bt(e.done*60/t):
We,Zu=({done:e,failed:t})=>t?`${bt(Math.round(t*1e3/(e+t))/10)}%`:We;function Xu({params:e,overview:t}){let n=Cn(e),o=Ku(n),l=th.find(_=>_===e.order)??"done",s=Wo(e),{rows:r=[],other:a=null,seconds:c=0}=o.
data??{},f=r.filter(_=>is(_.name||_.queue,e.match)).sort((_,v)=>(v[l]??-1)-(_[l]??-1));a&&!e.match&&f.push(a);let h=(_,v,S)=>({title:_,order:v,style:`number w7 ${S}`,cell:C=>Je(C[v])}),g=[{title:"Name",
cell:_=>_===a?u`<span class="muted">All others</span>`:u`<a class="row"
						href=${A("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?u`<${an} name=${_.name} />`:u`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>W(_.done)},{title:"A minute",style:"number w6 large",cell:_=>Yu(_,c)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===a?W(_.
failed):u`<${Mn} n=${_.failed} tone="bad" label="failed"
					href=${A("jobs",{state:"failed",...Qu(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Zu},h("Wait p50","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Run p50","run_p50","me\
dium"),h("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return u`<${de} title="Names">
			<${Zt} label="Find a name" value=${e.match} />
			<${Pn} range=${n} />
		<//>
		${!t.names&&u`<${be} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${X}>
			${!o.data&&u`<${ce} of=${o} />`}
			${o.data&&f.length===0&&u`<${re} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&u`
				<${Ye} label="Names" columns=${g} order=${l} rows=${f.slice(s,s+yt)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Io} from=${s} total=${f.length} />
			`}
		<//>`}function ef({params:e}){let{name:t="",queue:n=""}=e,o=Qu(e),l=Cn(e),s=nl(l,o),r=In(o),{data:a}=Ku(l),c=a?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=["Names",A("names",{range:e.range})];return u`<${de} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${A("jobs",o)}>Show its jobs</a>
			<${Pn} range=${l} />
		<//>
		<div class="figures">
			<${Se} label="Done" value=${c?W(c.done):We}
				note="${c&&a?Yu(c,a.seconds):0} a minute"
				href=${A("jobs",{state:"completed",...o})} />
			<${Se} label="Failed" value=${c?W(c.failed):We}
				note=${c?.failed?`${Zu(c)} of those that ended`:`in the last ${l}`}
				tone=${c?.failed?"bad":void 0} href=${A("jobs",{state:"failed",...o})} />
			<${Se} label="Wait p50" value=${Je(c?.wait_p50??null)} note="half start sooner" />
			<${Se} label="Wait p95" value=${Je(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Se} label="Run p50" value=${Je(c?.run_p50??null)} note="half are quicker" />
			<${Se} label="Run p95" value=${Je(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${ol} history=${s} backlog=${!1} />
		<${ll} history=${s} />
		<${jn} polled=${r} filter=${o} />`}var nh=4;function nf({overview:e}){let t=Q("doctor",mt),n=Q("notices",mt),[o,l]=K(!1),s=oh(e,n.data?.open??[],t.data?.findings??[]),r=s.filter(({tone:v})=>v!=="calm"),a=Math.min(Math.max(r.length,2),nh),
c=r[0]?.tone??"good",f=r.length?`${se(r.length,"thing needs","things need")} attention`:"All is well",h=se(e.nodes.total,"node"),g=se(e.queues.total,"queue"),p=se(e.processes.total,"worker process","w\
orker processes"),_=(o?s:s.slice(0,a)).map(({tone:v,text:S,advice:C,href:P})=>u`<li class=${v}>
		<p>${P?u`<a href=${P}>${S}</a>`:u`<b>${S}</b>`} <span class="muted">${C}</span></p>
	</li>`);return u`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${Lt} name=${c} />${f}</h2>
			<div class="aside">${h} · ${g} · ${p}</div>
		</header>
		${s.length>0&&u`<ul>${_}</ul>`}
		${s.length>a&&u`<footer>
			<button class="link" onClick=${()=>l(!o)}>
				${o?"Show fewer":`Show ${s.length-a} more`}
			</button>
		</footer>`}
	</section>`}function oh(e,t,n){let o=[...lh(e),...sh(e,t),...rh(e.notes,n)],l=["bad","warn","calm"];return o.sort((s,r)=>l.indexOf(s.tone)-l.indexOf(r.tone))}function*lh({nodes:e,ready:t,reason:n,names:o}){
let l=A("cluster");e.leader?t||(yield{tone:"bad",href:l,text:"This node is not ready.",advice:_e(n)}):yield{tone:"bad",href:l,text:"The cluster has no leader.",advice:"Nothing can change until most of\
 its voters are up."};let s=e.leader?"The others go on without it. Start it again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:l,text:`Node ${r} is down.`,advice:s};for(let r of o?
e.silent:[])yield{tone:"warn",href:l,text:`Node ${r} does not answer.`,advice:"It may hang, or be overloaded."}}function*sh({unserved:e,schedules:t,queues:n,jobs:o},l){for(let s of e)yield{tone:"warn",
href:A("queue",{name:s}),text:`No worker takes the jobs of ${s}.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let s of t.failing)yield{tone:"warn",href:A("schedule",{name:s}),
text:`The schedule ${s} is failing.`,advice:"Its runs show why."};for(let{kind:s,subject:r,text:a}of l){let c={tone:"warn",text:_e(a)};if(s==="wait"&&!e.includes(r)){let f=n.limited.find(({queue:h})=>h===
r);yield{...c,href:A(r?"queue":"queues",{name:r}),advice:f?`Its jobs wait for ${Wn(f.waits_for)}, so more processes would not help.`:"Give its worker more processes, or look for slow jobs."}}else if(s===
"failures")yield{...c,href:A("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(s==="schedule_missed"){let f=A(r?"schedule":"schedules",
{name:r});yield{...c,href:f,advice:"Run it now, if it is still needed."}}}if(o.failed>0){let s=`${se(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:A("jobs",{state:"failed"}),text:s,
advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[s]=n.paused;yield{tone:"calm",href:A("queue",{name:s}),text:`The queue ${s} is paused.`,advice:"Its jobs wait until you \
resume it."}}else if(n.paused_total>1){let s=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:A("queues"),text:`${se(n.paused_total,"queue")} are paused:`,advice:s}}}
var tf=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;function*rh(e,t){for(let{check:n,level:o,text:l,advice:s}of t)if(!(o==="ok"||/^queues?\b/.test(n))&&!(tf.test(l)||s==="do \
what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:_e(l),advice:_e(s)};else{let r=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${l}\
. ${_e(s)}`}}for(let n of e.filter(o=>!tf.test(o))){let[,o=n,l=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(s=>s.text.startsWith(o)&&s.text!==n)||(yield{tone:"warn",text:_e(o),advice:_e(l)})}}function of({params:e,overview:t}){let n=Cn(e),o=nl(n),l=Q(n==="hour"?"":"history?range=hour",Ie*5),s=o.data?.step===10?o.data:l.data,r=Q("queues?order=load&limit=6",Ie*2),a=In({}),{jobs:c,oldest:f,processes:h}=t;
return u`<${de} title="Overview"><${Pn} range=${n} /><//>
		<${nf} overview=${t} />
		<div class="figures">
			<${Se} label="In" value=${bt(Ps(s,"pushed"))}
				note="jobs a minute" href=${A("names")} />
			<${Se} label="Done" value=${bt(Ps(s,"done"))}
				note="jobs a minute" href=${A("jobs",{state:"completed"})} />
			<${Se} label="Ready" value=${W(c.ready)}
				note="and ${W(c.delayed)} delayed" href=${A("jobs",{state:"ready"})} />
			<${Se} label="Oldest wait" value=${f?It(f.since):We}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?A("queue",{name:f.queue}):A("queues")} />
			<${Se} label="Running" value=${W(c.reserved)}
				note="on ${se(h.total,"process","processes")}" href=${A("workers")} />
			<${Se} label="Failed" value=${W(c.failed)} tone=${c.failed?"bad":void 0}
				note="${bt(Ps(s,"failed"))} more a minute" href=${A("jobs",{state:"failed"})} />
		</div>
		<${ol} history=${o} />
		<div class="halves">
			<${jn} polled=${a} />
			<${X} title="Fullest queues" aside=${u`<a href=${A("queues")}>All queues</a>`}>
				${!r.data&&u`<${ce} of=${r} />`}
				${r.data?.total===0&&u`<${gi} />`}
				${!!r.data?.total&&u`
					<${_i} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${ll} history=${o} />`}var lf=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function sf({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n}`}var wi=e=>!!(e.failing_since||e.refused||e.uncomputable);function rf({
schedule:e}){return e.paused?u`<${Ke} tone="warn">Paused<//>`:wi(e)&&u`<${Ke} tone="bad">Failing<//>`}function af({schedule:{name:e,queue:t,paused:n},style:o}){return u`<${Tt} verb="Run now" of=${e} act=${async()=>{
let{id:s}=await Be("POST",ve("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:Nt({queue:t,id:s})}}} style=${o??"primary"} />
		<${bl} kind="schedules" name=${e} paused=${n} style=${o} />`}function cf({upcoming:e,name:t}){let n=e?.schedules.find(s=>s.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${se(n.count,
"run")} in the next 24 hours`,l=[...n.quarters].map((s,r)=>s==="1"?`M${r} 0h1v1h-1z`:"").join("");return u`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${l} />
	</svg>`}function uf({upcoming:e}){let t=e?[32,64].map(n=>gl(e.from+n*e.step)):[];return u`<span class="hours">${["Now",...t,"+24 h"].map(n=>u`<span>${n}</span>`)}</span>`}function ff({params:e}){let t=Q(
"schedules",Qe),n=Q("schedules/upcoming",mt*4),o=Wo(e),l=(t.data?.schedules??[]).filter(c=>is(c.name,e.match)).sort((c,f)=>Number(wi(f))-Number(wi(c))),r=[{title:"Schedule",cell:c=>u`<div class="with-badge">
					<a class="row" href=${A("schedule",{name:c.name})}>${c.name}</a>
					<${rf} schedule=${c} />
				</div>
				<p class="arguments">${sf(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,h]=lf.get(c?.outcome??"")??[We,"faint"];return u`<span class=${h}>${f}</span>
			${c&&u`<p class="muted"><${Xe} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>u`<${Xe} at=${c.next_at} />`},{title:u`<${uf} upcoming=${n.data} />`,style:"quarter medium",cell:c=>u`<${cf} upcoming=${n.
data} name=${c.name} />`},lt()&&{title:"Actions",style:"buttons w11 medium",cell:c=>u`<${af} schedule=${c} style="small" />`}],a=e.match?"No schedule has such a name":"No schedules yet";return u`<${de} title="Schedules"><${Zt} label="Find a schedule" value=${e.
match} /><//>
		<${X}>
			${!t.data&&u`<${ce} of=${t} />`}
			${t.data&&l.length===0&&u`<${re} title=${a}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${l.length>0&&u`
				<${Ye} label="Schedules" columns=${r} rows=${l.slice(o,o+yt)}
					id=${c=>c.name} />
				<${Io} from=${o} total=${l.length} />
			`}
		<//>`}function df({params:{name:e=""}}){let t=Q("schedules",Qe),n=Q(ve("schedules",e,"history"),Ie*2),o=Q(`${ve("schedules",e,"next")}?limit=5`,Qe),l=Q("schedules/upcoming",mt*4),s=jo(),r=t.data?.schedules.
find(p=>p.name===e),a=r&&u`<${rf} schedule=${r} />`,c=u`<${de} title=${e} above=${["Schedules",A("schedules")]} badge=${a}>
		${r&&u`<${af} schedule=${r} />`}
	<//>`;if(!r)return u`${c}<${ce} of=${t.data?n:t} />`;let f=n.data?.runs,h=[["Rule",u`<code>${sf(r)}</code>`],["Queue",u`<a href=${A("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",W(r.fired)],["Fa\
iled",r.failed>0&&W(r.failed)],["Failing since",r.failing_since&&jt(st(r.failing_since))],["Skipped",r.skipped>0&&`${W(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${W(r.missed)}\
, the last ${os(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(p=>[jt(st(p)),u`<${Xe} at=${p} />`])??[];return u`${c}
		${(r.refused||r.uncomputable)&&u`<${be} tone="bad">${_e(r.refused||r.uncomputable)}<//>`}
		<div class="job">
			<${X} title="Runs">
				${!f&&u`<${ce} of=${n} />`}
				${f?.length===0&&u`<${re} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&u`<ol class="timeline">
					${f.map((p,_)=>u`
						<${ih} key=${p.job} run=${p} queue=${r.queue} nameOf=${s} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${X} title="Details"><${cn} rows=${h} /><//>
				<${X} title="The next 24 hours">
					<div class="inside">
						<${cf} upcoming=${l.data} name=${e} />
						<${uf} upcoming=${l.data} />
					</div>
					<${cn} rows=${g} />
					${o.data?.next.length===0&&u`<${re} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function ih({run:e,queue:t,open:n,nameOf:o}){let[l,s]=lf.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,a=[e.ended_at&&`after ${Je(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return u`<li class="event-${s}">
		<header>
			<h3>
				<a class="row" href=${Nt({queue:t,id:e.job})}>${l}</a>${" "}
				<span class="muted">${a.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&u`<span class="muted">${jt(st(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&u`<${ps} text=${e.reason||e.cut_off} open=${n} />`}
		<${Lr} text=${e.output} open=${n} />
	</li>`}function pf({address:{view:e,params:t},onDone:n}){let[o,l]=K({busy:!1,refusal:""});async function s(a){l({busy:!0,refusal:""});try{await Sa(a),await n(),e==="sign-in"&&so(A(""))}catch(c){l({busy:!1,refusal:_e(
ot(c).message)})}}Ue(()=>{e!=="sign-in"||!t.code||(so(A("sign-in")),s({code:t.code}))},[t.code]);function r(a){a.preventDefault();let c=new FormData(a.target).get("token");o.busy||s({token:String(c).trim()})}
return u`<main class="alone" aria-busy=${o.busy}>
		<img src=${Tr} alt="" width="36" height="36" />
		<${de} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&u`<${be} tone="bad">${o.refusal}<//>`}</div>
		${Ne.tokens&&u`<form onSubmit=${r}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ne.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ne.tokens&&u`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${ts()&&!o.busy&&u`<p><a href=${A("")}>Go on as ${Ne.name}</a></p>`}
	</main>`}var sl=e=>e.max_processes>e.processes;function mf(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(sl):[]}function hf({scaling:e,range:t}){let n=Q(ke("history/processes",{range:t}),t==="hour"?Qe*2:mt),{data:o}=n;return o?u`<div class="plots">
		${e.map(l=>u`<${ah} key=${l.host} of=${l} history=${o} />`)}
	</div>`:u`<div class="plots absent"><${ce} of=${n} /></div>`}function ah({of:{host:e,title:t,processes:n,max_processes:o},history:l}){let s=Wt(()=>{let a=l.hosts.find(({name:g})=>g===e);if(!a)return;
let c=hi(a.processes,a.processes.length),f=a.processes.map((g,p)=>l.from+p*l.step).slice(c),h=[{label:"Processes",colour:"accent",values:a.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:a.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:h}},[l,n,o]),r=a=>Number.isInteger(a)?String(
a):"";return s&&u`<${_o} ...${s} title=${t} marks=${l.marks} format=${bt} tick=${r} />`}function $f({params:e}){let t=Q("nodes",Ie),n=t.data?.nodes,o=mf(n?.find(s=>s.self)?.report),l=Cn(e);return u`<${de} title="Workers">${o.length>0&&u`<${Pn} range=${l} />`}<//>
		${!n&&u`<${ce} of=${t} />`}
		${n?.map(s=>u`
			${n.length>1&&u`<h2 class="part">${wl(s)}</h2>`}
			${s.self&&o.length>0&&u`<${hf} scaling=${o} range=${l} />`}
			<${ch} key=${s.id} node=${s} />
		`)}`}function ch({node:e}){let{report:t}=e;if(!t)return u`<${be} tone=${e.up?"warn":"bad"}>
			${e.up?_e(e.error):`Node ${wl(e)} is down.`}
		<//>`;let n=t.workers.filter(l=>l.processes>0),o=t.workers.filter(l=>l.processes===0).flatMap(l=>l.list);return u`
		${n.length===0&&u`<${X}>
			<${re} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(l=>u`<${fh} key=${l.name} worker=${l} />`)}
		</div>
		<${ph} report=${t} />
		${o.length>0&&u`<${X} title="Runs of schedules, and processes from outside">
			<${gf} label="Other processes" list=${o} />
		<//>`}
	`}var uh=new Map([["waiting","Free"],["starting","Starting"],["draining","Finishing"],["running","Busy"]]);function gf({label:e,list:t}){return u`<${Ye} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:l})=>l||We},{title:"Job",cell:({job:l,state:s})=>l?u`<div class="with-badge">
					<a class="row" href=${Nt(l)}>
						${l.name?u`<${an} name=${l.name} />`:`${l.id} of ${l.queue}`}
					</a>
					${l.attempt>1&&u`<${Ke} tone="warn">Attempt ${l.attempt}<//>`}
				</div>`:u`<span class="muted">${uh.get(s)??s}</span>`},{title:"For",style:"number w6",cell:({job:l})=>l&&It(l.since)}]} rows=${t} id=${l=>`${l.pid} ${t.indexOf(l)}`} />`}function fh({worker:e}){let t=u`${e.
name} ${e.stalled&&u`<${Ke} tone="bad">Stalled<//>`}`,n=Math.max(e.processes,e.list.length),o=sl(e)?` \xB7 ${_f(e)} processes`:"";return u`<${X} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(l=>u`<a class="tag" href=${A("queue",{name:l})}>${l}</a>`)}
			${e.queues.length>12&&u`
				<span class="muted">and ${se(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${gf} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&u`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${Xe} at=${e.last_error_at} />: ${Hn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var _f=e=>sl(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,dh=e=>sl(e)?e.current_processes:e.processes;function ph({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.crashes},o=[...e.mode?[n]:[],...t.map(s=>({...s,name:`Pool ${s.name}`}))],l=[{title:"Pages and pools",cell:s=>s.name},{title:"Busy",style:"\
number w6",cell:s=>`${s.running} of ${dh(s)}`},o.some(sl)&&{title:"Processes",style:"number w7 small",cell:_f},{title:"Waiting",style:"number w6",cell:s=>W(s.queued)},{title:"Served",style:"number w8 \
small",cell:s=>W(s.done)},{title:"Failed",style:"number w6 small",cell:s=>W(s.failed)}];return o.length>0&&u`<${X}>
		<${Ye} label="Pages and pools" columns=${l} rows=${o}
			id=${s=>s.name} />
	<//>`}var mh=new Map([["",[of,""]],["queues",[Wu,"queues"]],["queue",[ju,"queues","name"]],["jobs",[Uu,"jobs"]],["job",[ec,"jobs","queue","id"]],["names",[Xu,"names"]],["name",[ef,"names","name","queue"]],[
"batches",[Ba,"batches"]],["schedules",[ff,"schedules"]],["schedule",[df,"schedules","name"]],["locks",[Ju,"locks"]],["workers",[$f,"workers"]],["channels",[za,"channels"]],["cluster",[Va,"cluster"]]]);
function hh(){let e=Ta(),[t,n]=K({}),o=xe(!1);async function l(){if(!o.current){o.current=!0;try{n({data:await br()})}catch(s){let r=ot(s);n(a=>({data:[401,403].includes(r.status)?void 0:a.data,problem:r})),
setTimeout(l,Qe)}o.current=!1}}return Ue(()=>{l(),lo.addEventListener("refused",l),addEventListener("storage",l)},[]),t.data?!ts()||e.view==="sign-in"?u`<${pf} address=${e} onDone=${l} />`:u`<${$h} address=${e} onSignOut=${l} />`:
u`<main class="alone" aria-busy=${!t.problem}><${ce} of=${t} /></main>`}function $h({address:{view:e,params:t},onSignOut:n}){let o=Q("overview",Ie),{data:l,problem:s}=o;Ue(()=>l&&Ea(l.at),[l]),Aa(),yh();
let[r,a,...c]=mh.get(e)??[vh,"none"],f=JSON.stringify([e,c.map(_=>t[_])]),h=_h(f),g=l&&!s&&!l.nodes.leader&&e!==""&&e!=="cluster",p=l?u`<${gh} key=${f}><${r} params=${t} overview=${l} /><//>`:u`<${ce} of=${o} />`;
return u`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${Fa} entry=${a} overview=${l} away=${!!s} onSignOut=${n} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${l&&s&&u`<${be} tone="bad">
					<b>${_e(s.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${g&&u`<${be} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${p}
		</main>
		<${Da} />`}function gh({children:e}){let[t]=va(n=>reportError(n));return t?u`<${be} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function _h(e){let t=xe(null),n=xe(!0);return Ue(()=>{!n.current&&!t.current?.contains(document.activeElement)&&t.current?.focus({preventScroll:!0});let o=n.current?void 0:bh(history.state?.top??
0);return n.current=!1,o},[e]),t}function bh(e){let t=()=>{scrollTo(0,e),scrollY>=e-1&&n.disconnect()},n=new ResizeObserver(t),o=()=>n.disconnect();return n.observe(document.body),t(),setTimeout(o,Ie),
o}function wh({target:e}){e instanceof Element&&e.closest("a")&&history.replaceState({top:scrollY},"")}function yh(){Ot(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.
key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),
ns(A("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("keydown",t)},[])}function vh(){return u`<${de} title="Not found" />
		<${X}><${re} title="No view has this address">Begin at <a href=${A("")}>the overview</a>.<//><//>`}addEventListener("click",wh);document.body.replaceChildren();da(u`<${hh} />`,document.body);
