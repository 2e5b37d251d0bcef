var Yl,Ce,aa,ld,qn,la,ca,ua,ar,Vl,hl,fa,fr,cr,ur,sd,Jl={},Ql=[],rd=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Zl=Array.isArray;function kn(e,t){for(var n in t)e[n]=t[n];return e}
function dr(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function pr(e,t,n){var o,l,s,r={};for(s in t)s=="key"?o=t[s]:s=="ref"?l=t[s]:r[s]=t[s];if(arguments.length>2&&(r.children=arguments.length>3?
Yl.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(s in e.defaultProps)r[s]===void 0&&(r[s]=e.defaultProps[s]);return Ul(e,r,o,l,null)}function Ul(e,t,n,o,l){var s={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:l??++aa,__i:-1,__u:0};return l==null&&Ce.vnode!=null&&Ce.vnode(s),s}function Xl(e){return e.children}function Gl(e,t){this.props=e,this.context=t}function to(e,t){if(t==null)return e.__?to(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?to(e):null}function id(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],l=[],s=kn({},t);s.__v=t.__v+1,Ce.vnode&&Ce.vnode(s),mr(e.__P,s,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??to(t),!!(32&t.__u),l),s.__v=t.__v,s.__.__k[s.__i]=s,$a(o,s,l),t.__e=t.__=null,s.__e!=n&&da(s)}}function da(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),da(e)}function sa(e){(!e.__d&&(e.__d=!0)&&qn.push(e)&&!Kl.__r++||la!=Ce.debounceRendering)&&((la=Ce.debounceRendering)||ca)(Kl)}function Kl(){
try{for(var e,t=1;qn.length;)qn.length>t&&qn.sort(ua),e=qn.shift(),t=qn.length,id(e)}finally{qn.length=Kl.__r=0}}function pa(e,t,n,o,l,s,r,c,a,f,h){var g,p,_,v,S,C,P=o&&o.__k||Ql,y=t.length;for(a=ad(n,
t,P,a,y),g=0;g<y;g++)(_=n.__k[g])!=null&&(p=_.__i!=-1&&P[_.__i]||Jl,_.__i=g,C=mr(e,_,p,l,s,r,c,a,f,h),v=_.__e,_.ref&&p.ref!=_.ref&&(p.ref&&hr(p.ref,null,_),h.push(_.ref,_.__c||v,_)),S==null&&v!=null&&
(S=v),4&_.__u?(a=ma(_,a,e),p.__e&&(p.__e=null)):typeof _.type=="function"&&C!==void 0?a=C:v&&(a=v.nextSibling),_.__u&=-7);return n.__e=S,a}function ad(e,t,n,o,l){var s,r,c,a,f,h=n.length,g=h,p=0;for(e.
__k=new Array(l),s=0;s<l;s++)(r=t[s])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[s]=Ul(null,r,null,null,
null):Zl(r)?r=e.__k[s]=Ul(Xl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[s]=Ul(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[s]=r,a=s+p,r.__=e,r.__b=e.__b+1,c=null,(f=r.__i=
cd(r,n,a,g))!=-1&&(g--,(c=n[f])&&(c.__u|=2)),c==null||c.__v==null?(f==-1&&(l>h?p--:l<h&&p++),typeof r.type!="function"&&(r.__u|=4)):f!=a&&(f==a-1?p--:f==a+1?p++:(f>a?p--:p++,r.__u|=4))):e.__k[s]=null;
if(g)for(s=0;s<h;s++)(c=n[s])!=null&&(2&c.__u)==0&&(c.__e==o&&(o=to(c)),_a(c,c));return o}function ma(e,t,n){var o,l;if(typeof e.type=="function"){for(o=e.__k,l=0;o&&l<o.length;l++)o[l]&&(o[l].__=e,t=
ma(o[l],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=to(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function cd(e,t,n,o){var l,s,r,c=e.key,a=e.type,f=t[n],h=f!=null&&(2&f.__u)==0;if(f===null&&c==null||h&&c==f.key&&a==f.type)return n;if(o>(h?1:0)){for(l=n-1,s=n+1;l>=0||s<t.length;)if((f=t[r=l>=0?l--:
s++])!=null&&(2&f.__u)==0&&c==f.key&&a==f.type)return r}return-1}function ra(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||rd.test(t)?n:n+"px"}function zl(e,t,n,o,l){var s,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||ra(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||ra(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")s=t!=(t=t.replace(fa,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+s]=n,n?o?n[hl]=o[hl]:(n[hl]=fr,e.addEventListener(t,s?ur:
cr,s)):e.removeEventListener(t,s?ur:cr,s);else{if(l=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function ia(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Vl]==null)t[Vl]=fr++;else if(t[Vl]<n[hl])return;return n(Ce.event?Ce.event(t):t)}}}function mr(e,t,n,o,l,s,r,c,a,f){
var h,g,p,_,v,S,C,P,y,L,T,G,O,R,H,ee,V=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(a=!!(32&n.__u),s=[c=t.__e=n.__e]),(h=Ce.__b)&&h(t);e:if(typeof V=="function"){g=r.length;try{if(y=t.props,
L=V.prototype&&V.prototype.render,T=(h=V.contextType)&&o[h.__c],G=h?T?T.props.value:h.__:o,n.__c?P=(p=t.__c=n.__c).__=p.__E:(L?t.__c=p=new V(y,G):(t.__c=p=new Gl(y,G),p.constructor=V,p.render=fd),T&&T.
sub(p),p.state||(p.state={}),p.__n=o,_=p.__d=!0,p.__h=[],p._sb=[]),L&&p.__s==null&&(p.__s=p.state),L&&V.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=kn({},p.__s)),kn(p.__s,V.getDerivedStateFromProps(
y,p.__s))),v=p.props,S=p.state,p.__v=t,_)L&&V.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),L&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(L&&
V.getDerivedStateFromProps==null&&y!==v&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(y,G),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(y,p.__s,G)===!1){
t.__v!=n.__v&&(p.props=y,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),Ql.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&r.push(p),c=to(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(y,p.__s,G),L&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(v,S,C)})}if(p.context=G,p.props=y,p.__P=e,p.__e=!1,O=Ce.__r,R=0,L)p.state=p.__s,p.__d=!1,
O&&O(t),h=p.render(p.props,p.state,p.context),Ql.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,O&&O(t),h=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++R<25);p.state=p.__s,p.getChildContext!=
null&&(o=kn(kn({},o),p.getChildContext())),L&&!_&&p.getSnapshotBeforeUpdate!=null&&(C=p.getSnapshotBeforeUpdate(v,S)),H=h!=null&&h.type===Xl&&h.key==null?ga(h.props.children):h,c=pa(e,Zl(H)?H:[H],t,n,
o,l,s,r,c,a,f),p.base=t.__e,t.__u&=-161,p.__h.length&&r.push(p),P&&(p.__E=p.__=null)}catch(E){if(r.length=g,t.__v=null,a||s!=null){if(E.then){for(t.__u|=a?160:128;c&&c.nodeType==8&&c.nextSibling;)c=c.
nextSibling;s!=null&&(s[s.indexOf(c)]=null),t.__e=c}else if(s!=null)for(ee=s.length;ee--;)dr(s[ee])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||ha(t),Ce.__e(E,t,n)}}else s==null&&t.__v==n.
__v?(t.__k=n.__k,t.__e=n.__e):c=t.__e=ud(n.__e,t,n,o,l,s,r,a,f);return(h=Ce.diffed)&&h(t),128&t.__u?void 0:c}function ha(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(ha))}function $a(e,t,n){for(var o=0;o<
n.length;o++)hr(n[o],n[++o],n[++o]);Ce.__c&&Ce.__c(t,e),e.some(function(l){try{e=l.__h,l.__h=[],e.some(function(s){s.call(l)})}catch(s){Ce.__e(s,l.__v)}})}function ga(e){return typeof e!="object"||e==
null||e.__b>0?e:Zl(e)?e.map(ga):e.constructor!==void 0?null:kn({},e)}function ud(e,t,n,o,l,s,r,c,a){var f,h,g,p,_,v,S,C=n.props||Jl,P=t.props,y=t.type;if(y=="svg"?l="http://www.w3.org/2000/svg":y=="ma\
th"?l="http://www.w3.org/1998/Math/MathML":l||(l="http://www.w3.org/1999/xhtml"),s!=null){for(f=0;f<s.length;f++)if((_=s[f])&&"setAttribute"in _==!!y&&(y?_.localName==y:_.nodeType==3)){e=_,s[f]=null;break}}
if(e==null){if(y==null)return document.createTextNode(P);e=document.createElementNS(l,y,P.is&&P),c&&(Ce.__m&&Ce.__m(t,s),c=!1),s=null}if(y==null)C===P||c&&e.data==P||(e.data=P);else{if(s=y=="textarea"&&
P.defaultValue!=null?null:s&&Yl.call(e.childNodes),!c&&s!=null)for(C={},f=0;f<e.attributes.length;f++)C[(_=e.attributes[f]).name]=_.value;for(f in C)_=C[f],f=="dangerouslySetInnerHTML"?g=_:f=="childre\
n"||f in P||f=="value"&&"defaultValue"in P||f=="checked"&&"defaultChecked"in P||zl(e,f,null,_,l);for(f in P)_=P[f],f=="children"?p=_:f=="dangerouslySetInnerHTML"?h=_:f=="value"?v=_:f=="checked"?S=_:c&&
typeof _!="function"||C[f]===_||zl(e,f,_,C[f],l);if(h)c||g&&(h.__html==g.__html||h.__html==e.innerHTML)||(e.innerHTML=h.__html),t.__k=[];else if(g&&(e.innerHTML=""),pa(t.type=="template"?e.content:e,Zl(
p)?p:[p],t,n,o,y=="foreignObject"?"http://www.w3.org/1999/xhtml":l,s,r,s?s[0]:n.__k&&to(n,0),c,a),s!=null)for(f=s.length;f--;)dr(s[f]);c&&y!="textarea"||(f="value",y=="progress"&&v==null?e.removeAttribute(
"value"):v!=null&&(v!==e[f]||y=="progress"&&!v||y=="option"&&v!=C[f])&&zl(e,f,v,C[f],l),f="checked",S!=null&&S!=e[f]&&zl(e,f,S,C[f],l))}return e}function hr(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(l){Ce.__e(l,n)}}function _a(e,t,n){var o,l;if(Ce.unmount&&Ce.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||hr(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(s){Ce.__e(s,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&_a(o[l],t,n||typeof e.type!="function");n||
dr(e.__e),e.__c=e.__=e.__e=void 0}function fd(e,t,n){return this.constructor(e,n)}function ba(e,t,n){var o,l,s,r;t==document&&(t=document.documentElement),Ce.__&&Ce.__(e,t),l=(o=typeof n=="function")?
null:n&&n.__k||t.__k,s=[],r=[],mr(t,e=(!o&&n||t).__k=pr(Xl,null,[e]),l||Jl,Jl,t.namespaceURI,!o&&n?[n]:l?null:t.firstChild?Yl.call(t.childNodes):null,s,!o&&n?n:l?l.__e:t.firstChild,o,r),$a(s,e,r),e.props.
children=null}Yl=Ql.slice,Ce={__e:function(e,t,n,o){for(var l,s,r;t=t.__;)if((l=t.__c)&&!l.__)try{if((s=l.constructor)&&s.getDerivedStateFromError!=null&&(l.setState(s.getDerivedStateFromError(e)),r=l.__d),l.componentDidCatch!=
null&&(l.componentDidCatch(e,o||{}),r=l.__d),r)return l.__E=l}catch(c){e=c}throw e}},aa=0,ld=function(e){return e!=null&&e.constructor===void 0},Gl.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=kn({},this.state),typeof e=="function"&&(e=e(kn({},n),this.props)),e&&kn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),sa(this))},Gl.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),sa(this))},Gl.prototype.render=Xl,qn=[],ca=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,ua=function(e,t){return e.__v.
__b-t.__v.__b},Kl.__r=0,ar=Math.random().toString(8),Vl="__d"+ar,hl="__a"+ar,fa=/(PointerCapture)$|Capture$/i,fr=0,cr=ia(!1),ur=ia(!0),sd=0;var no,He,$r,wa,ts=0,Ea=[],Qe=Ce,ya=Qe.__b,va=Qe.__r,xa=Qe.diffed,ka=Qe.__c,Sa=Qe.unmount,Ma=Qe.__;function $l(e,t){Qe.__h&&Qe.__h(He,e,ts||t),ts=0;var n=He.__H||(He.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function Y(e){return ts=1,dd(Pa,e)}function dd(e,t,n){var o=$l(no++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Pa(void 0,t),function(c){var a=o.__N?o.__N[0]:o.__[0],f=o.t(a,c);a!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=He,!He.__f)){var l=function(c,a,f){if(!o.__c.__H)return!0;var h=!1,g=o.__c.props!==c;if(o.__c.__H.__.some(function(_){if(_.__N){h=!0;var v=_.__[0];_.__=
_.__N,_.__N=void 0,v!==_.__[0]&&(g=!0)}}),s){var p=s.call(this,c,a,f);return h?p||g:p}return!h||g};He.__f=!0;var s=He.shouldComponentUpdate,r=He.componentWillUpdate;He.componentWillUpdate=function(c,a,f){
if(this.__e){var h=s;s=void 0,l(c,a,f),s=h}r&&r.call(this,c,a,f)},He.shouldComponentUpdate=l}return o.__N||o.__}function Nt(e,t){var n=$l(no++,3);!Qe.__s&&_r(n.__H,t)&&(n.__=e,n.u=t,He.__H.__h.push(n))}
function Ie(e,t){var n=$l(no++,4);!Qe.__s&&_r(n.__H,t)&&(n.__=e,n.u=t,He.__h.push(n))}function ke(e){return ts=5,Wt(function(){return{current:e}},[])}function Wt(e,t){var n=$l(no++,7);return _r(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Ca(e){var t=$l(no++,10),n=Y();return t.__=e,He.componentDidCatch||(He.componentDidCatch=function(o,l){t.__&&t.__(o,l),n[1](o)}),[n[0],function(){n[1](void 0)}]}function pd(){for(var e;e=Ea.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(es),t.__h.some(gr),t.__h=[]}catch(n){t.__h=[],Qe.__e(n,e.__v)}}}Qe.__b=function(e){He=null,ya&&ya(e)},Qe.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Ma&&Ma(e,t)},Qe.__r=function(e){va&&va(e),no=0;var t=(He=e.__c).__H;t&&($r===He?(t.__h=[],He.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(es),t.__h.some(gr),t.__h=[],no=0)),$r=He},Qe.diffed=function(e){xa&&xa(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Ea.push(t)!==1&&wa===Qe.requestAnimationFrame||((wa=Qe.requestAnimationFrame)||
md)(pd)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),$r=He=null},Qe.__c=function(e,t){t.some(function(n){try{n.__h.some(es),n.__h=n.__h.filter(function(o){return!o.__||gr(o)})}catch(o){t.
some(function(l){l.__h&&(l.__h=[])}),t=[],Qe.__e(o,n.__v)}}),ka&&ka(e,t)},Qe.unmount=function(e){Sa&&Sa(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{es(o)}catch(l){t=l}}),n.__H=void 0,t&&
Qe.__e(t,n.__v))};var Ta=typeof requestAnimationFrame=="function";function md(e){var t,n=function(){clearTimeout(o),Ta&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Ta&&(t=requestAnimationFrame(
n))}function es(e){var t=He,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),He=t}function gr(e){var t=He;e.__c=e.__(),He=t}function _r(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Pa(e,t){return typeof t=="function"?t(e):t}var Aa=new URL("../../api/v1/",import.meta.url),br=`pogod ${Aa.pathname}`,hd=1e4,lo=new EventTarget,Ne={name:"",role:"",session:!1,tokens:!1},oo=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function st(e){return e instanceof oo?e:new oo(0,String(e))}function os(){return Ne.role==="read"||Ke()}function Ke(){return Ne.role==="operate"||Ne.role==="admin"}function we(e,t){
let o=Object.entries(t).filter(([,l])=>l!==void 0&&l!=="").map(([l,s])=>`${l}=${encodeURIComponent(String(s))}`).join("&");return o?`${e}?${o}`:e}function he(...e){return e.map(encodeURIComponent).join(
"/")}function Fn(e,t){let n=AbortSignal.timeout(hd);return wr("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Le(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await wr(e,t,o)}catch(l){
if(st(l).status!==419)throw l;return await xr(),wr(e,t,o)}}function Ho(){lo.dispatchEvent(new Event("change"))}async function wr(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new oo(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),l=yr();l&&o.set("Authorization",`Bearer ${l}`),e!=="GET"&&(o.set("Content-Type","application/json"),Ne.csrf_token&&o.
set("X-CSRF-TOKEN",Ne.csrf_token));let s;try{s=await fetch(new URL(t,Aa),{...n,method:e,headers:o})}catch{let a=e==="GET"?"":" The change may have been made: look before you try again.";throw new oo(0,
`The node does not answer.${a}`)}let r=await s.json().catch(()=>{});if(s.ok&&(r!==void 0||s.status===204))return r;[401,403].includes(s.status)&&t!=="session"&&lo.dispatchEvent(new Event("refused"));let c=r?.
detail??r?.message??`The answer (${s.status}) is not one of pogod's.`;throw new oo(s.status,c,r?.count)}var ns="";function yr(){try{return localStorage.getItem(br)??ns}catch{return ns}}function vr(e){
ns="";try{e?localStorage.setItem(br,e):localStorage.removeItem(br)}catch{ns=e}}async function xr(){let e=yr();try{Ne=await Fn("session")}catch(t){if(st(t).status!==401||!e)throw t;yr()===e&&vr(""),Ne=
await Fn("session")}return Ne}async function Oa(e){let t=await Le("POST","session",e);vr(t.secret)}async function Na(){try{await Le("DELETE","session")}finally{vr("")}}function A(e,t={}){return we(`#/${e}`,t)}function Lt({queue:e,id:t}){return A("job",{queue:e,id:t})}function kr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function We(e){let{view:t,params:n}=kr();return A(t,{...n,...e})}function ls(e){location.hash=e}function so(e){location.replace(e)}function La(){let[e,t]=Y(kr);return Nt(
()=>{let n=()=>t(kr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function gl(e){let t;return()=>t??=e()}var $d=gl(()=>new Intl.NumberFormat("en")),gd=gl(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Ra=gl(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),_d=gl(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),bd=gl(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),je="\u2013",I=e=>$d().format(e),ro=e=>gd().format(e);function vt(e){return e===null?je:e>0&&e<.01?"<0.01":e>=100?I(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function oe(e,t,n=`${t}s`){return`${I(e)} ${e===1?t:n}`}function rn(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${vt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Mr(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Ye(e){return e===null?je:e<.001?"<1 ms":e<.9995?`${vt(Math.round(e*1e4)/10)} ms`:e<59.95?`${vt(Math.round(e*10)/
10)} s`:xt(Math.round(e))}function xt(e){let t=Math.max(Math.floor(e),0),n=(o,l,s,r)=>{let c=Math.floor(t%o/s);return`${Math.floor(t/o)} ${l}${c&&t<10*o?` ${c} ${r}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Sr=0;function Da(e){let t=Date.parse(e)-Date.now();Math.abs(t-Sr)>3e3&&(Sr=t)}var Sn=()=>(Date.now()+Sr)/1e3,ze=e=>Date.parse(e)/
1e3,jt=e=>xt(Sn()-ze(e));function ss(e){let t=Sn()-ze(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${xt(t).split(" ",2).join(" ")} ago`:`in ${xt(t>-60?-t:Math.floor(-t/60)*60)}`}var rs=()=>Ra().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",_t=e=>Ra().format(e*1e3),_l=e=>_d().format(e*1e3),qa=e=>bd().format(e*1e3);function ye(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Hn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:\d+$)/," in ")}function Fa(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:{output:e.
slice(0,t),reason:e.slice(t)}}var io={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var wd=1e4,yd=350,Tr=!1,Er=0,bl=()=>history.state??{};function is(e){history.replaceState({...bl(),...e},"")}function Ha(e,t){let n=ke(null),o=ke(t);return Ie(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,bl().top===void 0?void 0:vd(bl())),[e]),n}function vd({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
r),l=setTimeout(s,wd);function s(){Tr=!1,clearTimeout(l),o.disconnect(),n.abort()}function r(){scrollTo(0,e);let a=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);a?.focus({preventScroll:!0}),scrollY>=e-1&&(a||!t)&&s()}Tr=!0;for(let c of["wheel","pointerdown","keydown"])addEventListener(c,s,{signal:n.signal,passive:!0});return o.observe(document.body),s}function xd({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&is({top:scrollY,link:t.closest("main")?t.hash:void 0})}function kd(){clearTimeout(Er),Tr||(Er=setTimeout(()=>is({top:scrollY,link:void 0}),
yd))}history.scrollRestoration="manual";addEventListener("click",xd);addEventListener("scroll",kd,{passive:!0});addEventListener("popstate",()=>clearTimeout(Er));var Ve=2e3,Ue=5e3,mt=15e3;function Cr(e,t){let n=new AbortController,o=0;async function l(c){clearTimeout(o),n.abort();let{signal:a}=n=new AbortController;(c||!document.hidden)&&await e(a,c),a.aborted||
(o=setTimeout(l,t,!1))}let s=()=>l(!0),r=()=>document.hidden||l(!1);return lo.addEventListener("change",s),document.addEventListener("visibilitychange",r),l(!0),()=>{clearTimeout(o),n.abort(),lo.removeEventListener(
"change",s),document.removeEventListener("visibilitychange",r)}}var Sd=0;function Pr(e){Ie(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Sd+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function Q(e,t){let[n,o]=Y({});return Pr(e!==""&&n.path!==e),Ie(()=>{if(e)return Cr(async l=>{try{let s=await Fn(e,l);l.aborted||o({path:e,data:s})}catch(s){if(l.aborted)return;
let r=st(s);o(c=>({path:e,data:c.path===e?c.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function Ia(){let[,e]=Y(0);Ie(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function as(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var ja=function(e,t,n,o){var l;t[0]=0;for(var s=1;s<t.length;s++){var r=t[s++],c=t[s]?(t[0]|=r?1:2,n[t[s++]]):t[++s];r===3?o[0]=c:r===4?o[1]=Object.assign(o[1]||{},c):r===5?(o[1]=o[1]||{})[t[++s]]=c:r===
6?o[1][t[++s]]+=c+"":r?(l=e.apply(c,ja(e,c,n,["",null])),o.push(l),c[0]?t[0]|=2:(t[s-2]=0,t[s]=l)):o.push(c)}return o},Wa=new Map;function Ba(e){var t=Wa.get(this);return t||(t=new Map,Wa.set(this,t)),
(t=ja(this,t.get(e)||(t.set(e,t=(function(n){for(var o,l,s=1,r="",c="",a=[0],f=function(p){s===1&&(p||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?a.push(0,p,r):s===3&&(p||r)?(a.push(3,p,r),s=2):s===2&&r===
"..."&&p?a.push(4,p,0):s===2&&r&&!p?a.push(5,0,!0,r):s>=5&&((r||!p&&s===5)&&(a.push(s,0,r,l),s=6),p&&(a.push(s,p,0,l),s=6)),r=""},h=0;h<n.length;h++){h&&(s===1&&f(),f(h));for(var g=0;g<n[h].length;g++)
o=n[h][g],s===1?o==="<"?(f(),a=[a],s=3):r+=o:s===4?r==="--"&&o===">"?(s=1,r=""):r=o+r[0]:c?o===c?c="":r+=o:o==='"'||o==="'"?c=o:o===">"?(f(),s=1):s&&(o==="="?(s=5,l=r,r=""):o==="/"&&(s<5||n[h][g+1]===
">")?(f(),s===3&&(a=a[0]),s=a,(a=a[0]).push(2,0,s),s=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),s=2):r+=o),s===3&&r==="!--"&&(s=4,a=a[0])}return f(),a})(e)),t),arguments,[])).length>1?t:t[0]}var u=Ba.bind(pr);var Md={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l\
6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M\
1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 010 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9\
h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",
calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8\
 9.5l5-5M8 13l5.8-5.8"};function Rt({name:e}){return u`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Md[e]} /></svg>`}var cs=()=>{},za=()=>{};function wl(e){za({content:e})}function Ar(e){cs(e)}function Va(){let[e,t]=Y(void 0),[n,o]=Y(void 0),l=ke(null);[cs,za]=[t,o],Nt(()=>{let c=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(c)},[e]);let s=()=>l.current?.close();return Ie(()=>(n&&l.current?.showModal(),addEventListener("hashchange",s),()=>removeEventListener("hashchange",s)),[n]),u`<dialog ref=${l} aria-labelledby="question" onClose=${()=>l.
current?.open||o(void 0)}>${n?.content(s)}</dialog>
		<div class="messages" role="status">
			${e&&u`<div class="message ${e.bad?"bad":""}">
				<${Rt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&u`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Rt} name="close" />
				</button>
			</div>`}
		</div>`}function bt({verb:e,of:t,act:n,ask:o,decline:l="Keep it",style:s,children:r}){let[c,a]=Y(!1);if(!Ke())return null;async function f(){if(!c){a(!0);try{cs(await n())}catch(g){cs({text:ye(st(g).
message),bad:!0})}a(!1),Ho()}}let h=g=>u`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${g}>${l}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(g(),f())}>${e}</button>
		</div>`;return u`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${c} onClick=${o?()=>wl(h):f}>
		${r??e}
	</button>`}function yl({kind:e,name:t,paused:n,style:o}){return u`<${bt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Le("POST",he(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function de({title:e,above:t,badge:n,children:o}){return Nt(()=>{document.title=`${e} \xB7 ${Ne.application?.name??"pogod"}`},[e]),u`<header class="heading">
		<div class="title">
			${t&&u`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function K({title:e,aside:t,children:n}){return u`<section class="card">
		${e&&u`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Se({label:e,value:t,note:n,href:o,tone:l}){return u`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${l??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function Ze({tone:e="calm",children:t}){return u`<span class="badge ${e}">${t}</span>`}function re({title:e,children:t}){return u`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function _e({
tone:e,children:t}){return u`<div class="callout ${e}"><${Rt} name=${e} /><div>${t}</div></div>`}function ce({of:e}){return e.problem?u`<${_e} tone="bad">${ye(e.problem.message)}<//>`:u`<div class="loading"></div>`}
function tt({at:e}){return e?u`<time datetime=${e} title=${_t(ze(e))}>${ss(e)}</time>`:je}function an({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return u`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Ua({tags:e}){return e.map(t=>u`<a class="tag" href=${A("jobs",{tag:t})}>${t}</a>`)}function Mn({n:e,href:t,label:n,tone:o}){return e===0?u`<span class="faint">0</span>`:
u`<a class="count ${o??""}" href=${t} aria-label="${I(e)} ${n}">${I(e)}</a>`}function cn({rows:e}){let t=e.filter(([,n])=>n||n===0);return u`<dl class="facts">${t.map(([n,o])=>u`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function us({label:e,children:t}){return u`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Io({label:e,options:t,param:n,value:o}){return u`<div class="choice" role="group" aria-label=${e}>
		${t.map(([l,s])=>u`
			<a href=${We({[n]:l,from:""})} aria-current=${l===o}>${s}</a>
		`)}
	</div>`}function Zt({label:e,param:t="match",value:n=""}){let[o,l]=Y(n),s=ke(0);Nt(()=>l(c=>c.trim()===n?c:n),[n]),Nt(()=>()=>clearTimeout(s.current),[]);function r({currentTarget:{value:c}}){l(c),clearTimeout(
s.current),s.current=setTimeout(()=>so(We({[t]:c.trim(),from:""})),150)}return u`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${r} />`}function fs(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}function ao(e){try{return e(localStorage)??null}catch{return null}}var Nr=new URL("icon.svg",import.meta.url).href;function Ga({entry:e,overview:t,away:n,onSignOut:o}){let l=ke(null);Ie(()=>{let h=l.current?.querySelector("[aria-current]");l.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let s=[["","Overview"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedules","Schedules",t?.schedules.failing_total,"failing"],
["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=Ne,c=s.filter(([h])=>h!=="batches"||Ne.batches),a=Ne.name==="anyone"?
t?.node.mode:Ne.name,f=()=>Na().then(o,o);return u`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${A("")}>
			<img src=${Nr} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${l}>
			${c.map(([h,g,p,_])=>u`<li>
				<a href=${A(h)} aria-current=${h===e?"page":void 0}>
					<${Rt} name=${h||"overview"} />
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
				<p>${a}${Ne.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&u`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${Ne.session&&u`<button class="link" onClick=${f}>Sign out</button>`}
			<${Td} />
		</div>
	</nav>`}var Or="pogod theme",Lr=matchMedia("(prefers-color-scheme: dark)");function Ja(e){document.documentElement.dataset.theme=e??(Lr.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var Qa=()=>Ja(
ao(e=>e.getItem(Or)));Lr.addEventListener("change",Qa);Qa();function Td(){let[,e]=Y(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Lr.matches;ao(l=>o?
l.removeItem(Or):l.setItem(Or,t)),Ja(t),e(t)}return u`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Rt} name="theme" />
	</button>`}function Xe({label:e,columns:t,rows:n,id:o,order:l}){let s=t.filter(g=>g!==!1),r=ke(null),c=ke(new Map),a=g=>c.current.get(o(g))??c.current.size,f=as(r.current)?[...n].sort((g,p)=>a(g)-a(p)):n;c.current=
new Map(f.map((g,p)=>[o(g),p]));let h=s.map(g=>u`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===l?"descending":void 0}>
			${g.order?u`<a href=${We({order:g.order})}>${g.title}</a>`:u`<span>${g.title}</span>`}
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
	</table>`}var wt=50;function Wo(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function jo({from:e,total:t}){if(t<=wt&&e===0)return null;let n=Math.min(e+wt,t);return u`<footer>
		<span>${I(Math.min(e+1,n))} to ${I(n)} of ${I(t)}</span>
		<div class="actions">
			${e>0&&u`
				<a class="button" href=${We({from:Math.max(e-wt,0)||""})}>Previous</a>
			`}
			${n<t&&u`<a class="button" href=${We({from:n})}>Next</a>`}
		</div>
	</footer>`}function Ka({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Ed({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let l=async()=>(await Le("POST",he("batches",e,"cancel")),{text:"Cancelled the batch."}),s=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&u`
		<${bt} verb="Cancel" of="the batch ${t||e}" style="small" act=${l} ask=${s} />
	`}function Ya({params:e}){let t=Q(Ne.batches?we("batches",{match:e.match,cursor:e.from}):"",Ue),{batches:n,next_cursor:o}=t.data??{},l=[{title:"Batch",cell:r=>u`<div class="with-badge">
				<a class="row" href=${A("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${Ze} tone=${Ka(r)[1]}>${Ka(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>u`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${I(r.total-r.
pending)} of ${I(r.total)}`},{title:"Failed",style:"number w5",cell:r=>u`<${Mn} n=${r.failed} tone="bad" label="failed"
				href=${A("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>u`<${tt} at=${r.created_at} />`},Ke()&&{title:"Actions",style:"buttons w7 small",cell:r=>u`<${Ed} batch=${r} />`}];
if(!Ne.batches)return u`<${de} title="Batches" />
			<${K}>
				<${re} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let s=e.match?"No batch has such a name":"No batches yet";return u`<${de} title="Batches"><${Zt} label="Find a batch" value=${e.match} /><//>
		<${K}>
			${!n&&u`<${ce} of=${t} />`}
			${n?.length===0&&u`<${re} title=${s}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&u`
				<${Xe} label="Batches" columns=${l} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&u`<footer>
				<span></span>
				<div class="actions">
					${e.from&&u`<a class="button" href=${We({from:""})}>Newest</a>`}
					${o&&u`<a class="button" href=${We({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Cd=[{title:"Channel",cell:({name:e})=>u`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?u`<span class="faint">${je}</span>`:
I(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>I(e)}];function Za({params:e}){let t=Q("apps",Ue),n=t.data?.apps??[],o=n.find(({id:h})=>h===e.app)??n.at(0),l=Q(o?we(he("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Ue),{channels:s,total:r=0,unanswered:c=[]}=l.data??{},a=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&u`
		<${K} title=${o.id} aside="${oe(o.connections,"connection")} · ${oe(o.channels,"channel")}">
			${!s&&u`<${ce} of=${l} />`}
			${s?.length===0&&u`<${re} title=${a}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!s?.length&&u`
				<${Xe} label="Channels" columns=${Cd} rows=${s}
					id=${h=>h.name} />
				${r>s.length&&u`<footer>
					The largest ${s.length} of ${I(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return u`<${de} title="Channels">
			${o&&u`<${Zt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&u`
				<${Io} label="App" param="app" value=${o?.id} options=${n.map(({id:h})=>[h,h])} />
			`}
		<//>
		${!t.data&&u`<${ce} of=${t} />`}
		${t.data&&!o&&u`<${K}>
			<${re} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${c.length>0&&u`<${_e} tone="warn">
			The sockets of ${c.join(", ")} are not counted.
		<//>`}
		${f}`}var vl=e=>e.name||e.id;function Bo(){let{data:e}=Q("nodes",mt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Xa(){let e=Q("nodes",Ve),t=e.data?.nodes;return u`<${de} title="Cluster" />
		${t?u`
			<${Pd} nodes=${t} />
			<div class="nodes">${t.map(n=>u`<${Od} key=${n.id} node=${n} />`)}</div>
		`:u`<${ce} of=${e} />`}`}function Pd({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(vl),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return u`<${_e} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let l=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return u`<${_e} tone="bad">
			<b>${l}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let s=o?`${oe(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return u`<${_e} tone=${n.length?"warn":"good"}>
		<b>${l}</b> ${n.length>0&&"The cluster goes on. "}${s}
	<//>`}var Rr=(e,t)=>u`<span class=${e?"bad":""}>${t}</span>`;function Ad(e){return e===null?je:Rr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Ye(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Od({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",l=u`<${Ze} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,s=t?.storage,r=[["Last heard",!n&&u`<${tt} at=${e.
last_heard_at} />`],["Lag",e.lag?oe(e.lag,"entry","entries"):"none"],["Clock",n&&Ad(e.clock_offset_ms)],["Round trip",n&&!e.self&&Ye(e.round_trip_ms/1e3)],["Free disk",s&&Rr(s.low_space,rn(s.disk_free_bytes))],
["Data and log",s&&`${rn(s.file_bytes)} and ${rn(s.log_bytes)}`],["A sync takes",s&&Rr(s.slow,s.sync_median_ms?Ye(s.sync_median_ms/1e3):je)],["Sockets",t?.hub&&I(t.hub.connections)],["Up for",t&&jt(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",u`<code>${e.id}</code>`]];return u`<${K} title=${u`${vl(e)} ${l}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(c=>u`<${_e} tone="warn">${ye(c)}<//>`)}
		${n&&e.error&&u`<${_e} tone="warn">${ye(e.error)}<//>`}
		<${cn} rows=${r} />
	<//>`}function ec(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new Dr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var Nd=new TextDecoder(
"utf-8",{ignoreBOM:!0}),Dr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#s(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([l],s)=>l===String(s))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#l("{");let o=[];for(;o.length<n;){let l=this.value(t+1).text;o.push(
[l.startsWith("\0")?l.slice(l.lastIndexOf("\0")+1):l,this.value(t+1)])}return this.#l("}"),o}#n(t,n){let o=this.#i();this.#l(t);let l=this.#s(o);return this.#l(n),l}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#s(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#l(t){if(this.#s(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#s(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Nd.decode(this.#t.subarray(this.#e,this.#e+=t))}};var tc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Ld=new RegExp(tc,
"i"),Rd=new RegExp(`(?:${tc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),ds="\u2022\u2022\u2022\u2022\u2022\u2022",Fr=e=>Ld.test(e);function ps(e){
let t=Rd.exec(e);return t?e.slice(0,t.index+t[0].length)+ds:e}function xl(e){return Dd(e)??ec(e)??{kind:"string",text:e}}function uo(e){return e.kind==="string"?xl(e.text):e}function Dd(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,l){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:l?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function co(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function zo({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var qd=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),nc='{"mess\
enger":1,';function Fd(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(nc.length))?.[0],n=xl(`{${t??""}}`),[o,l]=[co(n,"php"),co(n,"body")];return(o?co(uo(o),"message"):l&&uo(l))??{kind:"str\
ing",text:""}}function oc(e){let t=e.startsWith(nc)?Fd(e):xl(e);if(!t.members)return ps(t.text.slice(0,400)).slice(0,200);let n=co(co(t,"data"),"command"),l=(n?(uo(n).members??[]).filter(([s])=>!qd.test(
s)):t.members).filter(([,s])=>s.text!=="null");return lc(l,0).slice(0,200)}function lc(e,t){return e.slice(0,8).map(([o,l])=>Fr(o)?`${o}: ${ds}`:/^\d+$/.test(o)?qr(uo(l),t):`${o}: ${qr(uo(l),t)}`).join(
", ")+(e.length>8?", \u2026":"")}function qr(e,t){let n=r=>r.slice(r.lastIndexOf("\\")+1);if(!e.members)return ps(e.text.slice(0,400)).slice(0,80);let[o,l]=[co(e,"class"),co(e,"id")];if(e.text.endsWith(
"\\ModelIdentifier")&&o&&l)return`${n(o.text)} ${qr(l,t)}`;if(e.text)return n(e.text);let s=t<2?lc(e.members,t+1):"\u2026";return e.kind==="list"?`[${s}]`:`{${s}}`}var sc=100,Hd=600;function Hr({value:e,depth:t=0}){let[n,o]=Y(sc),{members:l}=e;if(!l)return u`<${rc} value=${e} />`;let s=t<4&&l.length<=24,r=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
c=()=>o(n+10*sc);return u`<ul>
		${l.slice(0,n).map(([a,f])=>u`
			<${Id} name=${a} value=${f} depth=${t} open=${s&&a!==r} />
		`)}
		${l.length>n&&u`<li>
			<button class="link" onClick=${c}>${I(l.length-n)} more</button>
		</li>`}
		${l.length===0&&u`<li class="muted">empty</li>`}
	</ul>`}function Id({name:e,value:t,depth:n,open:o}){let l=Wt(()=>uo(t),[t]),[s,r]=Y(o&&(n<2||(l.members?.length??0)<=8)),[c,a]=Y(!1),f=u`<bdi class="name">${e}</bdi>`;if(Fr(e)&&!c&&l.text!=="null")return u`<li>
			${f} ${ds} <button class="link" aria-label="Show ${e}" onClick=${()=>a(!0)}>Show</button>
		</li>`;if(!l.members)return u`<li>${f} <${rc} value=${l} revealed=${c} /></li>`;let h=oe(l.members.length,l.kind==="list"?"item":"key");return l.members.length===0?u`<li>${f} <span class="muted">${l.
text||"empty"}</span></li>`:u`<li>
		<details open=${s} onToggle=${p=>r(p.currentTarget.open)}>
			<summary>${f} <span class="muted">${l.text||h}</span></summary>
			${s&&u`<${Hr} value=${l} depth=${n+1} />`}
		</details>
	</li>`}function rc({value:{kind:e,text:t},revealed:n=!1}){let[o,l]=Y(!1),s=t.slice(0,Hd),r=o?t:n?s:ps(s);return u`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&u`${" "}<button class="link" onClick=${()=>l(!0)}>Show all</button>`}`}var ic=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),kl=e=>ic.get(e)?.label??e,ms=e=>/concurrency|rate/.test(e)?`${kl(e)} limit`:kl(e),In=e=>ic.get(e)?.cause??(e||
"a free process");var hs={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function $s({job:{id:e,queue:t,state:n,stopping:o},inRow:l,onGone:s}){let r=async()=>{let _=await Le("POST",he("que\
ues",t,"failed",e,"retry"));return s?.(Lt(_)),{text:"Retried as a new job.",href:s?void 0:Lt(_)}},c=async()=>(await Le("POST",he("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a pr\
ocess is free."}),a=async()=>{let _=await Le("DELETE",he("queues",t,n==="failed"?"failed":"jobs",e));return _.stopping||s?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},f=l?`jo\
b ${e}`:void 0,h=l?"small":"primary",g=n==="reserved"?"Stop":"Delete",p=n==="reserved"?"It is interrupted, and not tried again.":"This cannot be undone.";return u`${n==="failed"&&u`<${bt} verb="Retry" of=${f} style=${h} act=${r} />`}
		${n==="delayed"&&u`<${bt} verb="Run now" of=${f} style=${h} act=${c} />`}
		${n!=="completed"&&!o&&u`
			<${bt} verb=${g} of=${f} style=${l?"plain":""} act=${a}
					ask=${[`${g} job ${e}?`,p]}>
				${l?u`<${Rt} name="delete" />`:void 0}
			<//>
		`}`}var Wd=65536;function ac({params:{queue:e="",id:t=""}}){let[n,o]=Y(!1),l=Q(he("queues",e,"jobs",t),n?mt*4:Ve),s=Bo(),{data:r,problem:c}=l;if(r&&r.payload.length>Wd&&!n&&o(!0),!r||c?.status===404){let _=u`<${K}>
			<${re} title="This job is no longer here">
				It was deleted, retried as a new job, or completed and not kept.
				See <a href=${A("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return u`<${de} title="Job ${t}" above=${["Jobs",A("jobs")]} />
			${c?.status===404?_:u`<${ce} of=${l} />`}`}let a=A("jobs",{queue:e,state:r.state}),f=[`${io[r.state]} in ${e}`,a],h=u`<${Ze} tone=${hs[r.state]}>
		${r.stopping?"Stopping":io[r.state]}
	<//>`,g=location.hash,p=_=>{location.hash===g&&so(_??a)};return u`<${de} title=${r.name||`Job ${t}`} above=${f} badge=${h}>
			<${$s} job=${r} onGone=${p} />
		<//>
		<div class="job">
			<${K} title="Time line"><${Ud} job=${r} nameOf=${s} /><//>
			<div class="stack">
				<${K} title="Details"><${jd} job=${r} /><//>
				<${Bd} job=${r} />
			</div>
		</div>`}function jd({job:e}){return u`<${cn} rows=${[["Id",u`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&u`<code>${e.original_id}</code>`],["Name",e.name&&u`<a href=${A("name",{name:e.name})}><${an} name=${e.
name} /></a>`],["Queue",u`<a href=${A("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&u`
			<a href=${A("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&u`<div class="tags"><${Ua} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",zo(e)?`${e.attempts} of ${zo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Ye(e.timeout)],["Back-off",e.backoff?.map(Ye).join(", ")],["Expires",e.expires_at&&u`<${tt} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function Bd({job:{payload:e,
payload_bytes:t}}){let[n,o]=Y(!1),l=Wt(()=>xl(e),[e]),s=Wt(()=>new Blob([e]).size,[e]),r=u`${s<t?`the first ${rn(s)} of ${rn(t)}`:rn(t)}
		<button class="link" onClick=${()=>o(!n)}>${n?"Show as a tree":"Show as text"}</button>`;return u`<${K} title="Payload" aside=${r}>
		${n?u`<${us} label="Payload">${e}<//>`:u`<div class="tree"><${Hr} value=${l} /></div>`}
	<//>`}function zd({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?u`by the job <a href=${Lt(e)}>${n?u`<${an} name=${n} />`:e.id}</a>`:t==="schedule"?u`by the schedule <a href=${A(
"schedule",{name:n})}>${n}</a>`:u`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var Vd=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack",
"warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]);function Ud({job:e,nameOf:t}){let{history:n,state:o}=e,l=n.at(-1),s=(n[0]?.attempt??1)-1,r=!!l?.reason&&e.reason.
startsWith(l.reason.slice(0,200)),c=n.map((a,f)=>{let h=n[f-1]?.ended_at??(s?void 0:e.pushed_at),g=a===l?{...a,reason:r?e.reason:a.reason,output:e.output||a.output}:a;return u`<${Gd} key=${f} nameOf=${t} open=${a===
l} after=${h}
			attempt=${g} />`});return u`<ol class="timeline">
		<${fo} title="Pushed" at=${e.pushed_at}><p class="muted"><${zd} origin=${e.origin} /></p><//>
		${s>0&&u`<${fo} title="${oe(s,"earlier attempt")}, not kept" />`}
		${c}
		${o==="ready"&&u`<${fo} title="Waits for ${In(e.waits_for)}" tone="accent" />`}
		${o==="delayed"&&u`<${fo} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&u`
			<${fo} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${jt(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&u`<${fo} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&u`<${gs} text=${e.reason} open />`}
		<//>`}
	</ol>`}function fo({title:e,at:t,tone:n="calm",children:o}){return u`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&u`<span class="muted">${_t(ze(t))} · <${tt} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Gd({attempt:e,after:t,open:n,nameOf:o}){let l=e.outcome==="released"?Fa(e.output):void 0,{reason:s,output:r}=l?.reason?l:e,[c,a]=Vd.get(l?.reason?"error":e.outcome)??[e.outcome,"calm"],
f=t?ze(e.started_at)-ze(t):0,h=Ye(ze(e.ended_at)-ze(e.started_at)),g=e.outcome==="postponed"&&", and does not count";return u`<${fo} title="Attempt ${e.attempt} ${c}" at=${e.started_at} tone=${a}>
		<p class="muted">
			${f>=1&&`began ${xt(f)} later, `}ran ${h} in ${e.worker} on ${o(e.node)}${g}
		</p>
		<${gs} text=${s} open=${n} />
		<${Ir} text=${r} open=${n} />
	<//>`}function gs({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),l=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return u`${n&&u`<p class="why">${n}</p>`}
		${l&&u`<details open=${t}>
			<summary>Stack trace</summary>
			<${us} label="Stack trace">${l}<//>
		</details>`}`}function Ir({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&u`<details open=${t}>
		<summary>Output</summary>
		<${us} label="Output">${n}<//>
	</details>`}function Wn(e){let[t,n]=Y(!1),o=Q(e?we("jobs/reasons",e):"",t?300:Ue);return Nt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function jn({polled:e,filter:t,most:n=6}){let[o,l]=Y(!1),
{reasons:s=[],complete:r=!0,other:c=0}=e.data??{},a=[{title:"Reason",cell:({key:h,reason:g})=>u`<a class="row two-lines" title=${Hn(g)}
					href=${A("jobs",{state:"failed",...t,reason:h})}>
				${Hn(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:h=>u`<${tt} at=${h.newest_at} />`},{title:"Jobs",style:"number w6",cell:h=>u`<b class="bad">${I(h.count)}</b>`}],f=s.length>n&&u`<button class="link" onClick=${()=>l(
!o)}>
		${o?"Show fewer":`Show all ${oe(s.length,"reason")}`}
	</button>`;return u`<${K} title="Failures by reason" aside=${r?f:"Still counting\u2026"}>
		${!e.data&&u`<${ce} of=${e} />`}
		${e.data&&s.length===0&&r&&u`<${re} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${s.length>0&&u`
			<${Xe} label="Failures by reason" columns=${a} rows=${o?s:s.slice(0,n)}
				id=${h=>h.key} />
		`}
		${c>0&&u`<footer>And ${oe(c,"job")} with rarer reasons.</footer>`}
	<//>`}var Jd={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},cc={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},_s={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Qd={..._s,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},Kd=new Map([["failed",[Jd,_s]],["delayed",[cc,_s]],["ready",[_s]],["reserved",[Qd]]]);function uc({filter:e,described:t}){return Ke()?Kd.get(e.state)?.map(n=>{let o=()=>wl(
l=>u`
			<${Zd} deed=${n} filter=${e} described=${t} close=${l} />
		`);return u`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===cc?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Yd(e){let[t,n]=Y({phase:"counting",matched:0,until:"",share:0,done:0,skipped:0}),o=ke(!1);async function l(){let c=t;try{for(let a="",f=0;a!==null&&!o.current;){let h=await Fn(
we("jobs/count",{...e,cursor:a}));[a,f]=[h.next_cursor,f+h.scanned],c={...c,matched:c.matched+h.count,until:c.until||(h.until??""),share:f/(h.total||1)},n({...c,phase:a===null?"asking":"counting"})}}catch(a){
n({...c,phase:"asking",matched:0,problem:st(a)})}}async function s(c){let a={...t,phase:"acting"},f="";try{for(;f!==null&&!o.current;){n(a);let h=await Le("POST",c.path,{...e,until:a.until,...f&&{cursor:f}});
f=h.next_cursor,a={...a,done:a.done+h.count,skipped:a.skipped+(h.skipped??0)}}}catch(h){let g=st(h);a={...a,done:a.done+g.count,problem:g}}n({...a,phase:"ended",stopped:f!==null}),Ho()}let r=()=>void(o.
current=!0);return Ie(()=>(l(),r),[]),{progress:t,act:s,halt:r}}function Zd({deed:e,filter:t,described:n,close:o}){let{progress:l,act:s,halt:r}=Yd(t),{phase:c,matched:a,done:f,skipped:h,stopped:g,problem:p}=l,
_=oe(a,"job"),v=c==="asking"&&a>0,S=ke(null);Ie(()=>void(c==="acting"&&S.current?.focus()),[c]);let C={counting:"Counting\u2026",asking:a?`${e.verb} ${_}?`:p?"The jobs could not be counted":"No job ma\
tches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${oe(f,"job")}`}[c],P=h?", or had a unique key that is taken":"",y=f<a?`The other ${oe(a-f,"job")} had changed meanwhile${P}.`:"",L={counting:`${_}\
 so far.`,asking:a?`${e.effect} Jobs that come after this count are left alone.`:"",acting:`${oe(f,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:y}[c];
return u`<h2 id="question" aria-live="polite">${C}</h2>
		<${cn} rows=${n} />
		<p>${L}</p>
		${c==="counting"&&u`<progress aria-label="Counted" value=${l.share}></progress>`}
		${c==="acting"&&u`<progress aria-label=${e.done} value=${(f+h)/a}></progress>`}
		${p&&u`<${_e} tone="bad">${ye(p.message)}<//>`}
		<div class="actions">
			<button ref=${S} onClick=${c==="acting"?r:o}>
				${c==="acting"?"Stop here":v||c==="counting"?"Cancel":"Close"}
			</button>
			${v&&u`<button class=${e.danger?"danger":"primary"} onClick=${()=>s(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}function Sl({label:e,of:t,style:n,...o}){return Ke()?u`<button class=${n} aria-label="${e} ${t}" onClick=${()=>wl(s=>u`<${Xd} ...${o} close=${s} />`)}>${e}</button>`:null}function Xd({title:e,verb:t,act:n,
children:o,close:l}){let[s,r]=Y(!1),[c,a]=Y("");async function f(h){if(h.preventDefault(),s)return;let g=h.target,p=Object.fromEntries([...new FormData(g)].map(([_,v])=>[_,String(v).trim()]));r(!0);try{
Ar({text:await n(p)}),g.isConnected&&l()}catch(_){let v=ye(st(_).message);g.isConnected?a(v):Ar({text:v,bad:!0})}r(!1),Ho()}return u`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${c&&u`<div role="alert"><${_e} tone="bad">${c}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${l}>Cancel</button>
			<button class="primary" aria-disabled=${s}>${t}</button>
		</div>
	</form>`}function Wr({label:e,children:t}){return u`<label class="field"><span>${e}</span>${t}</label>`}var ep=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Ml(){let[e,t]=Y("900");return u`<${Wr} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${ep.map(o=>u`<option value=${o}>${xt(o)}</option>`)}
		</select>
	<//>`}var fc=6,jr=100;function dc({queue:{queue:e,groups:t,limits:n}}){let[o,l]=Y(!1),s=we(he("queues",e,"groups"),{limit:o?jr:fc}),r=Q(t>0?s:"",Ue),{groups:c=[],total:a=0}=r.data??{},f=ke(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let h=a>fc&&u`<span>${oe(a,"group")}</span>
		<button class="link" onClick=${()=>l(!o)}>
			${o?"Show fewer":a>jr?`Show ${I(jr)}`:"Show all"}
		</button>`;return u`<${K} title="Largest groups" aside=${h}>
		${t>0&&!r.data?u`<${ce} of=${r} />`:c.length===0&&u`<${re} title="No groups now">A group shows while it has jobs to run.<//>`}
		${c.length>0&&u`<${tp} queue=${e} groups=${c} />`}
	<//>`}function tp({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:l,waits_for:s})=>u`<div class="with-badge">
					<a class="row" href=${A("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${l?"warn":"muted"}>
					${l?`Held for ${xt(ze(l)-Sn())}`:ms(s)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:l})=>u`<${Mn} n=${l} label="ready in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:l})=>u`<${Mn} n=${l} label="running in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"reserved"})} />`},Ke()&&{title:"Actions",style:"buttons w7",cell:o=>u`<${Br} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return u`<${Xe} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function Br({queue:e,group:t,held:n,style:o}){let l=async()=>(await Le("POST",he("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?u`<${bt} verb="Resume" of="the group ${t}" act=${l} style=${o} />`:
u`<${Sl} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async r=>(await Le("POST",he("queues",e,"pause"),{group:t,for:Number(r.for)}),`The group ${t} is held for ${xt(Number(r.for))}\
.`)}
			title=${u`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Ml} />
	<//>`}var np="uplot",op="u-hz",lp="u-vt",sp="u-title",rp="u-wrap",ip="u-under",ap="u-over",cp="u-axis",ho="u-off",up="u-select",fp="u-cursor-x",dp="u-cursor-y",pp="u-cursor-pt",mp="u-legend",hp="u-live",$p="\
u-inline",gp="u-series",_p="u-marker",pc="u-label",bp="u-value",El="width",Cl="height";var mc="bottom",Vo="left",zr="right",ii="#000",hc=ii+"0",Vr="mousemove",$c="mousedown",Ur="mouseup",gc="mouseenter",_c="mouseleave",bc="dblclick",wp="resize",yp="scroll",wc="change",xs="dppxchange",ai="\
--",Zo=typeof window<"u",Yr=Zo?document:null,Go=Zo?window:null,vp=Zo?navigator:null,$e,bs;function Zr(){let e=devicePixelRatio;$e!=e&&($e=e,bs&&ei(wc,bs,Zr),bs=matchMedia(`(min-resolution: ${$e-.001}d\
ppx) and (max-resolution: ${$e+.001}dppx)`),$o(wc,bs,Zr),Go.dispatchEvent(new CustomEvent(xs)))}function Bt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Xr(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Re(e,t,n){e.style[t]=n+"px"}function un(e,t,n,o){let l=Yr.createElement(e);return t!=null&&Bt(l,t),n?.insertBefore(l,o),l}function Xt(e,t){return un("div",e,t)}var yc=new WeakMap;
function wn(e,t,n,o,l){let s="translate("+t+"px,"+n+"px)",r=yc.get(e);s!=r&&(e.style.transform=s,yc.set(e,s),t<0||n<0||t>o||n>l?Bt(e,ho):Xr(e,ho))}var vc=new WeakMap;function xc(e,t,n){let o=t+n,l=vc.
get(e);o!=l&&(vc.set(e,o),e.style.background=t,e.style.borderColor=n)}var kc=new WeakMap;function Sc(e,t,n,o){let l=t+""+n,s=kc.get(e);l!=s&&(kc.set(e,l),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var ci={passive:!0},xp={...ci,capture:!0};function $o(e,t,n,o){t.addEventListener(e,n,o?xp:ci)}function ei(e,t,n,o){t.removeEventListener(e,n,
ci)}Zo&&Zr();function fn(e,t,n,o){let l;n=n||0,o=o||t.length-1;let s=o<=2147483647;for(;o-n>1;)l=s?n+o>>1:zt((n+o)/2),t[l]<e?n=l:o=l;return e-t[n]<=t[o]-e?n:o}function Xc(e){return(n,o,l)=>{let s=-1,r=-1;
for(let c=o;c<=l;c++)if(e(n[c])){s=c;break}for(let c=l;c>=o;c--)if(e(n[c])){r=c;break}return[s,r]}}var eu=e=>e!=null,tu=e=>e!=null&&e>0,Ms=Xc(eu),kp=Xc(tu);function Sp(e,t,n,o=0,l=!1){let s=l?kp:Ms,r=l?
tu:eu;[t,n]=s(e,t,n);let c=e[t],a=e[t];if(t>-1)if(o==1)c=e[t],a=e[n];else if(o==-1)c=e[n],a=e[t];else for(let f=t;f<=n;f++){let h=e[f];r(h)&&(h<c?c=h:h>a&&(a=h))}return[c??Me,a??-Me]}function Ts(e,t,n,o){
let l=Ec(e),s=Ec(t);e==t&&(l==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?Tn:nu,c=l==1?zt:en,a=s==1?en:zt,f=c(r(it(e))),h=a(r(it(t))),g=Jo(n,f),p=Jo(n,h);return n==10&&(f<0&&(g=Te(g,-f)),h<0&&(p=Te(p,-h))),
o||n==2?(e=g*l,t=p*s):(e=ru(e,g),t=Es(t,p)),[e,t]}function ui(e,t,n,o){let l=Ts(e,t,n,o);return e==0&&(l[0]=0),t==0&&(l[1]=0),l}var fi=.1,Mc={mode:3,pad:fi},Al={pad:0,soft:null,mode:0},Mp={min:Al,max:Al};
function ks(e,t,n,o){return Cs(n)?Tc(e,t,n):(Al.pad=n,Al.soft=o?0:null,Al.mode=o?3:0,Tc(e,t,Mp))}function pe(e,t){return e??t}function Tp(e,t,n){for(t=pe(t,0),n=pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Tc(e,t,n){let o=n.min,l=n.max,s=pe(o.pad,0),r=pe(l.pad,0),c=pe(o.hard,-Me),a=pe(l.hard,Me),f=pe(o.soft,Me),h=pe(l.soft,-Me),g=pe(o.mode,0),p=pe(l.mode,0),_=t-e,v=Tn(_),S=Ct(it(e),
it(t)),C=Tn(S),P=it(C-v);(_<1e-24||P>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&f!=Me&&(s=0),p==2&&h!=-Me&&(r=0)));let y=_||S||1e3,L=Tn(y),T=Jo(10,zt(L)),G=y*(_==0?e==0?.1:1:s),O=Te(ru(e-G,T/10),24),R=e>=
f&&(g==1||g==3&&O<=f||g==2&&O>=f)?f:Me,H=Ct(c,O<R&&e>=R?R:dn(R,O)),ee=y*(_==0?t==0?.1:1:r),V=Te(Es(t+ee,T/10),24),E=t<=h&&(p==1||p==3&&V>=h||p==2&&V<=h)?h:-Me,ne=dn(a,V>E&&t<=E?E:Ct(E,V));return H==ne&&
H==0&&(ne=100),[H,ne]}var Ep=new Intl.NumberFormat(Zo?vp.language:"en-US"),di=e=>Ep.format(e),Vt=Math,vs=Vt.PI,it=Vt.abs,zt=Vt.floor,rt=Vt.round,en=Vt.ceil,dn=Vt.min,Ct=Vt.max,Jo=Vt.pow,Ec=Vt.sign,Tn=Vt.
log10,nu=Vt.log2,Cp=(e,t=1)=>Vt.sinh(e)*t,Gr=(e,t=1)=>Vt.asinh(e/t),Me=1/0;function Cc(e){return(Tn((e^e>>31)-(e>>31))|0)+1}function ti(e,t,n){return dn(Ct(e,t),n)}function ou(e){return typeof e=="fun\
ction"}function ie(e){return ou(e)?e:()=>e}var Pp=()=>{},lu=e=>e,su=(e,t)=>t,Ap=e=>null,Pc=e=>!0,Ac=(e,t)=>e==t,Op=/\.\d*?(?=9{6,}|0{6,})/gm,go=e=>{if(au(e)||zn.has(e))return e;let t=`${e}`,n=t.match(
Op);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[l,s]=t.split("e");return+`${go(l)}e${s}`}return Te(e,o)};function po(e,t){return go(Te(go(e/t))*t)}function Es(e,t){return go(en(
go(e/t))*t)}function ru(e,t){return go(zt(go(e/t))*t)}function Te(e,t=0){if(au(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return rt(o)/n}var zn=new Map;function iu(e){return((""+e).split(".")[1]||
"").length}function Nl(e,t,n,o){let l=[],s=o.map(iu);for(let r=t;r<n;r++){let c=it(r),a=Te(Jo(e,r),c);for(let f=0;f<o.length;f++){let h=e==10?+`${o[f]}e${r}`:o[f]*a,g=(r>=0?0:c)+(r>=s[f]?0:s[f]),p=e==
10?h:Te(h,g);l.push(p),zn.set(p,g)}}return l}var Ol={},pi=[],Qo=[null,null],Bn=Array.isArray,au=Number.isInteger,Np=e=>e===void 0;function Oc(e){return typeof e=="string"}function Cs(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Lp(e){return e!=null&&typeof e=="object"}var Rp=Object.getPrototypeOf(Uint8Array),cu="__proto__";function Ko(e,t=Cs){let n;if(Bn(e)){let o=e.
find(l=>l!=null);if(Bn(o)||t(o)){n=Array(e.length);for(let l=0;l<e.length;l++)n[l]=Ko(e[l],t)}else n=e.slice()}else if(e instanceof Rp)n=e.slice();else if(t(e)){n={};for(let o in e)o!=cu&&(n[o]=Ko(e[o],
t))}else n=e;return n}function nt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let l in o)l!=cu&&(Cs(e[l])?nt(e[l],Ko(o[l])):e[l]=Ko(o[l]))}return e}var Dp=0,qp=1,Fp=2;function Hp(e,t,n){
for(let o=0,l,s=-1;o<t.length;o++){let r=t[o];if(r>s){for(l=r-1;l>=0&&e[l]==null;)e[l--]=null;for(l=r+1;l<n&&e[l]==null;)e[s=l++]=null}}}function Ip(e,t){if(Bp(e)){let r=e[0].slice();for(let c=1;c<e.length;c++)
r.push(...e[c].slice(1));return zp(r[0])||(r=jp(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let a=e[r][0],f=a.length;for(let h=0;h<f;h++)n.add(a[h])}let o=[Array.from(n).sort((r,c)=>r-c)],l=o[0].length,
s=new Map;for(let r=0;r<l;r++)s.set(o[0][r],r);for(let r=0;r<e.length;r++){let c=e[r],a=c[0];for(let f=1;f<c.length;f++){let h=c[f],g=Array(l).fill(void 0),p=t?t[r][f]:qp,_=[];for(let v=0;v<h.length;v++){
let S=h[v],C=s.get(a[v]);S===null?p!=Dp&&(g[C]=S,p==Fp&&_.push(C)):g[C]=S}Hp(g,_,l),o.push(g)}}return o}var Wp=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function jp(e){let t=e[0],
n=t.length,o=Array(n);for(let s=0;s<o.length;s++)o[s]=s;o.sort((s,r)=>t[s]-t[r]);let l=[];for(let s=0;s<e.length;s++){let r=e[s],c=Array(n);for(let a=0;a<n;a++)c[a]=r[o[a]];l.push(c)}return l}function Bp(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let l=e[o][0];if(l.length!=n)return!1;if(l!=t){for(let s=0;s<n;s++)if(l[s]!=t[s])return!1}}return!0}function zp(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,l=n-1;for(;o<=l&&e[o]==null;)o++;for(;l>=o&&e[l]==null;)l--;if(l<=o)return!0;let s=Ct(1,zt((l-o+1)/t));for(let r=e[o],c=o+s;c<=l;c+=s){let a=e[c];if(a!=null){if(a<=r)return!1;r=a}}return!0}var uu=[
"January","February","March","April","May","June","July","August","September","October","November","December"],fu=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function du(e){
return e.slice(0,3)}var Vp=fu.map(du),Up=uu.map(du),Gp={MMMM:uu,MMM:Up,WWWW:fu,WWW:Vp};function Tl(e){return(e<10?"0":"")+e}function Jp(e){return(e<10?"00":e<100?"0":"")+e}var Qp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>Tl(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>Tl(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>Tl(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>Tl(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>Tl(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Jp(e.getMilliseconds())};function mi(e,t){t=t||Gp;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
l;for(;l=o.exec(e);)n.push(l[0][0]=="{"?Qp[l[1]]:l[0]);return s=>{let r="";for(let c=0;c<n.length;c++)r+=typeof n[c]=="string"?n[c]:n[c](s,t);return r}}var Kp=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Yp(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Kp?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var pu=e=>e%1==0,Ss=[1,2,2.5,5],Zp=Nl(10,-32,0,Ss),mu=Nl(10,0,32,Ss),Xp=mu.filter(pu),mo=Zp.concat(mu),hi=`
`,hu="{YYYY}",Nc=hi+hu,$u="{M}/{D}",Pl=hi+$u,ws=Pl+"/{YY}",gu="{aa}",em="{h}:{mm}",Uo=em+gu,Lc=hi+Uo,Rc=":{ss}",be=null;function _u(e){let t=e*1e3,n=t*60,o=n*60,l=o*24,s=l*30,r=l*365,a=(e==1?Nl(10,0,3,
Ss).filter(pu):Nl(10,-3,0,Ss)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,l,l*2,l*3,l*4,l*5,l*6,l*7,l*8,l*9,l*10,l*15,s,s*2,s*3,s*4,s*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
f=[[r,hu,be,be,be,be,be,be,1],[l*28,"{MMM}",Nc,be,be,be,be,be,1],[l,$u,Nc,be,be,be,be,be,1],[o,"{h}"+gu,ws,be,Pl,be,be,be,1],[n,Uo,ws,be,Pl,be,be,be,1],[t,Rc,ws+" "+Uo,be,Pl+" "+Uo,be,Lc,be,1],[e,Rc+"\
.{fff}",ws+" "+Uo,be,Pl+" "+Uo,be,Lc,be,1]];function h(g){return(p,_,v,S,C,P)=>{let y=[],L=C>=r,T=C>=s&&C<r,G=g(v),O=Te(G*e,3),R=Jr(G.getFullYear(),L?0:G.getMonth(),T||L?1:G.getDate()),H=Te(R*e,3);if(T||
L){let ee=T?C/s:0,V=L?C/r:0,E=O==H?O:Te(Jr(R.getFullYear()+V,R.getMonth()+ee,1)*e,3),ne=new Date(rt(E/e)),W=ne.getFullYear(),Z=ne.getMonth();for(let U=0;E<=S;U++){let ae=Jr(W+V*U,Z+ee*U,1),z=ae-g(Te(ae*
e,3));E=Te((+ae+z)*e,3),E<=S&&y.push(E)}}else{let ee=C>=l?l:C,V=zt(v)-zt(O),E=H+V+Es(O-H,ee);y.push(E);let ne=g(E),W=ne.getHours()+ne.getMinutes()/n+ne.getSeconds()/o,Z=C/o,U=p.axes[_]._space,ae=P/U;for(;E=
Te(E+C,e==1?0:3),!(E>S);)if(Z>1){let z=zt(Te(W+Z,6))%24,ue=g(E).getHours()-z;ue>1&&(ue=-1),E-=ue*o,W=(W+Z)%24;let ve=y[y.length-1];Te((E-ve)/C,3)*ae>=.7&&y.push(E)}else y.push(E)}return y}}return[a,f,
h]}var[tm,nm,om]=_u(1),[lm,sm,rm]=_u(.001);Nl(2,-53,53,[1]);function Dc(e,t){return e.map(n=>n.map((o,l)=>l==0||l==8||o==null?o:t(l==1||n[8]==0?o:n[1]+o)))}function qc(e,t){return(n,o,l,s,r)=>{let c=t.
find(v=>r>=v[0])||t[t.length-1],a,f,h,g,p,_;return o.map(v=>{let S=e(v),C=S.getFullYear(),P=S.getMonth(),y=S.getDate(),L=S.getHours(),T=S.getMinutes(),G=S.getSeconds(),O=C!=a&&c[2]||P!=f&&c[3]||y!=h&&
c[4]||L!=g&&c[5]||T!=p&&c[6]||G!=_&&c[7]||c[1];return a=C,f=P,h=y,g=L,p=T,_=G,O(S)})}}function im(e,t){let n=mi(t);return(o,l,s,r,c)=>l.map(a=>n(e(a)))}function Jr(e,t,n){return new Date(e,t,n)}function Fc(e,t){
return t(e)}var am="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Hc(e,t){return(n,o,l,s)=>s==null?ai:t(e(o))}function cm(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function um(e,t){return e.series[t].fill(e,t)}var fm={show:!0,live:!0,isolate:!1,mount:Pp,markers:{show:!0,width:2,stroke:cm,fill:um,dash:"solid"},idx:null,idxs:null,values:[]};function dm(e,t){
let n=e.cursor.points,o=Xt(),l=n.size(e,t);Re(o,El,l),Re(o,Cl,l);let s=l/-2;Re(o,"marginLeft",s),Re(o,"marginTop",s);let r=n.width(e,t,l);return r&&Re(o,"borderWidth",r),o}function pm(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function mm(e,t){let n=e.series[t].points;return n._stroke||n._fill}function hm(e,t){return e.series[t].points.size}var Qr=[0,0];function $m(e,t,n){return Qr[0]=t,Qr[1]=
n,Qr}function ys(e,t,n,o=!0){return l=>{l.button==0&&(!o||l.target==t)&&n(l)}}function Kr(e,t,n,o=!0){return l=>{(!o||l.target==t)&&n(l)}}var gm={show:!0,x:!0,y:!0,lock:!1,move:$m,points:{one:!1,show:dm,
size:hm,width:0,stroke:mm,fill:pm},bind:{mousedown:ys,mouseup:ys,click:ys,dblclick:ys,mousemove:Kr,mouseleave:Kr,mouseenter:Kr},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,l)=>o-l,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},bu={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},$i=nt({},bu,{filter:su}),wu=nt({},$i,{size:10}),yu=nt({},bu,{show:!1}),gi='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',vu="bold "+gi,xu=1.5,Ic={show:!0,scale:"x",stroke:ii,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:vu,
side:2,grid:$i,ticks:wu,border:yu,font:gi,lineGap:xu,rotate:0},_m="Value",bm="Time",Wc={show:!0,scale:"x",auto:!1,sorted:1,min:Me,max:-Me,idxs:[]};function wm(e,t,n,o,l){return t.map(s=>s==null?"":di(
s))}function ym(e,t,n,o,l,s,r){let c=[],a=zn.get(l)||0;n=r?n:Te(Es(n,l),a);for(let f=n;f<=o;f=Te(f+l,a))c.push(Object.is(f,-0)?0:f);return c}function ni(e,t,n,o,l,s,r){let c=[],a=e.scales[e.axes[t].scale].
log,f=a==10?Tn:nu,h=zt(f(n));l=Jo(a,h),a==10&&(l=mo[fn(l,mo)]);let g=n,p=l*a;a==10&&(p=mo[fn(p,mo)]);do c.push(g),g=g+l,a==10&&!zn.has(g)&&(g=Te(g,zn.get(l))),g>=p&&(l=g,p=l*a,a==10&&(p=mo[fn(p,mo)]));while(g<=
o);return c}function vm(e,t,n,o,l,s,r){let a=e.scales[e.axes[t].scale].asinh,f=o>a?ni(e,t,Ct(a,n),o,l):[a],h=o>=0&&n<=0?[0]:[];return(n<-a?ni(e,t,Ct(a,-o),-n,l):[a]).reverse().map(p=>-p).concat(h,f)}var ku=/./,
xm=/[12357]/,km=/[125]/,jc=/1/,oi=(e,t,n,o)=>e.map((l,s)=>t==4&&l==0||s%o==0&&n.test(l.toExponential()[l<0?1:0])?l:null);function Sm(e,t,n,o,l){let s=e.axes[n],r=s.scale,c=e.scales[r],a=e.valToPos,f=s.
_space,h=a(10,r),g=a(9,r)-h>=f?ku:a(7,r)-h>=f?xm:a(5,r)-h>=f?km:jc;if(g==jc){let p=it(a(1,r)-h);if(p<f)return oi(t.slice().reverse(),c.distr,g,en(f/p)).reverse()}return oi(t,c.distr,g,1)}function Mm(e,t,n,o,l){
let s=e.axes[n],r=s.scale,c=s._space,a=e.valToPos,f=it(a(1,r)-a(2,r));return f<c?oi(t.slice().reverse(),3,ku,en(c/f)).reverse():t}function Tm(e,t,n,o){return o==null?ai:t==null?"":di(t)}var Bc={show:!0,
scale:"y",stroke:ii,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:vu,side:3,grid:$i,ticks:wu,border:yu,font:gi,lineGap:xu,rotate:0};function Em(e,t){let n=3+(e||1)*2;return Te(n*t,
3)}function Cm(e,t){let{scale:n,idxs:o}=e.series[0],l=e._data[0],s=e.valToPos(l[o[0]],n,!0),r=e.valToPos(l[o[1]],n,!0),c=it(r-s),a=e.series[t],f=c/(a.points.space*$e);return o[1]-o[0]<=f}var zc={scale:null,
auto:!0,sorted:0,min:Me,max:-Me},Su=(e,t,n,o,l)=>l,Vc={show:!0,auto:!0,sorted:0,gaps:Su,alpha:1,facets:[nt({},zc,{scale:"x"}),nt({},zc,{scale:"y"})]},Uc={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Su,alpha:1,points:{show:Cm,filter:null},values:null,min:Me,max:-Me,idxs:[],path:null,clip:null};function Pm(e,t,n,o,l){return n/10}var Mu={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},Am=nt({},Mu,{time:!1,ori:1}),Gc={};function Tu(e,t){let n=Gc[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(l=>l!=o)},pub(o,l,s,r,c,a,f){for(let h=0;h<
n.plots.length;h++)n.plots[h]!=l&&n.plots[h].pub(o,l,s,r,c,a,f)}},e!=null&&(Gc[e]=n)),n}var Yo=1,li=2;function _o(e,t,n){let o=e.mode,l=e.series[t],s=o==2?e._data[t]:e._data,r=e.scales,c=e.bbox,a=s[0],
f=o==2?s[1]:s[t],h=o==2?r[l.facets[0].scale]:r[e.series[0].scale],g=o==2?r[l.facets[1].scale]:r[l.scale],p=c.left,_=c.top,v=c.width,S=c.height,C=e.valToPosH,P=e.valToPosV;return h.ori==0?n(l,a,f,h,g,C,
P,p,_,v,S,As,Xo,Ns,Cu,Au):n(l,a,f,h,g,P,C,_,p,S,v,Os,el,wi,Pu,Ou)}function _i(e,t){let n=0,o=0,l=pe(e.bands,pi);for(let s=0;s<l.length;s++){let r=l[s];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Om(e,t,n,o,l){let s=e.mode,r=e.series[t],c=s==2?r.facets[1].scale:r.scale,a=e.scales[c];return l==-1?a.min:l==1?a.max:a.distr==3?a.dir==1?a.min:a.
max:0}function En(e,t,n,o,l,s){return _o(e,t,(r,c,a,f,h,g,p,_,v,S,C)=>{let P=r.pxRound,y=f.dir*(f.ori==0?1:-1),L=f.ori==0?Xo:el,T,G;y==1?(T=n,G=o):(T=o,G=n);let O=P(g(c[T],f,S,_)),R=P(p(a[T],h,C,v)),H=P(
g(c[G],f,S,_)),ee=P(p(s==1?h.max:h.min,h,C,v)),V=new Path2D(l);return L(V,H,ee),L(V,O,ee),L(V,O,R),V})}function Ps(e,t,n,o,l,s){let r=null;if(e.length>0){r=new Path2D;let c=t==0?Ns:wi,a=n;for(let g=0;g<
e.length;g++){let p=e[g];if(p[1]>p[0]){let _=p[0]-a;_>0&&c(r,a,o,_,o+s),a=p[1]}}let f=n+l-a,h=10;f>0&&c(r,a,o-h/2,f,o+s+h)}return r}function Nm(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function bi(e,t,n,o,l,s,r){let c=[],a=e.length;for(let f=l==1?n:o;f>=n&&f<=o;f+=l)if(t[f]===null){let g=f,p=f;if(l==1)for(;++f<=o&&t[f]===null;)p=f;else for(;--f>=n&&t[f]===null;)p=f;let _=s(e[g]),v=p==
g?_:s(e[p]),S=g-l;_=r<=0&&S>=0&&S<a?s(e[S]):_;let P=p+l;v=r>=0&&P>=0&&P<a?s(e[P]):v,v>=_&&c.push([_,v])}return c}function Jc(e){return e==0?lu:e==1?rt:t=>po(t,e)}function Eu(e){let t=e==0?As:Os,n=e==0?
(l,s,r,c,a,f)=>{l.arcTo(s,r,c,a,f)}:(l,s,r,c,a,f)=>{l.arcTo(r,s,a,c,f)},o=e==0?(l,s,r,c,a)=>{l.rect(s,r,c,a)}:(l,s,r,c,a)=>{l.rect(r,s,a,c)};return(l,s,r,c,a,f=0,h=0)=>{f==0&&h==0?o(l,s,r,c,a):(f=dn(f,
c/2,a/2),h=dn(h,c/2,a/2),t(l,s+f,r),n(l,s+c,r,s+c,r+a,f),n(l,s+c,r+a,s,r+a,h),n(l,s,r+a,s,r,h),n(l,s,r,s+c,r,f),l.closePath())}}var As=(e,t,n)=>{e.moveTo(t,n)},Os=(e,t,n)=>{e.moveTo(n,t)},Xo=(e,t,n)=>{
e.lineTo(t,n)},el=(e,t,n)=>{e.lineTo(n,t)},Ns=Eu(0),wi=Eu(1),Cu=(e,t,n,o,l,s)=>{e.arc(t,n,o,l,s)},Pu=(e,t,n,o,l,s)=>{e.arc(n,t,o,l,s)},Au=(e,t,n,o,l,s,r)=>{e.bezierCurveTo(t,n,o,l,s,r)},Ou=(e,t,n,o,l,s,r)=>{
e.bezierCurveTo(n,t,l,o,r,s)};function Nu(e){return(t,n,o,l,s)=>_o(t,n,(r,c,a,f,h,g,p,_,v,S,C)=>{let{pxRound:P,points:y}=r,L,T;f.ori==0?(L=As,T=Cu):(L=Os,T=Pu);let G=Te(y.width*$e,3),O=(y.size-y.width)/
2*$e,R=Te(O*2,3),H=new Path2D,ee=new Path2D,{left:V,top:E,width:ne,height:W}=t.bbox;Ns(ee,V-R,E-R,ne+R*2,W+R*2);let Z=U=>{if(a[U]!=null){let ae=P(g(c[U],f,S,_)),z=P(p(a[U],h,C,v));L(H,ae+O,z),T(H,ae,z,
O,0,vs*2)}};if(s)s.forEach(Z);else for(let U=o;U<=l;U++)Z(U);return{stroke:G>0?H:null,fill:H,clip:ee,flags:Yo|li}})}function Lu(e){return(t,n,o,l,s,r)=>{o!=l&&(s!=o&&r!=o&&e(t,n,o),s!=l&&r!=l&&e(t,n,l),
e(t,n,r))}}var Lm=Lu(Xo),Rm=Lu(el);function Ru(e){let t=pe(e?.alignGaps,0);return(n,o,l,s)=>_o(n,o,(r,c,a,f,h,g,p,_,v,S,C)=>{[l,s]=Ms(a,l,s);let P=r.pxRound,y=W=>P(g(W,f,S,_)),L=W=>P(p(W,h,C,v)),T,G;f.
ori==0?(T=Xo,G=Lm):(T=el,G=Rm);let O=f.dir*(f.ori==0?1:-1),R={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Yo},H=R.stroke,ee=!1;if(s-l>=S*4){let W=j=>n.posToVal(j,f.key,!0),Z=null,U=null,
ae,z,Pt,De=y(c[O==1?l:s]),ue=y(c[l]),ve=y(c[s]),le=W(O==1?ue+1:ve-1);for(let j=O==1?l:s;j>=l&&j<=s;j+=O){let ot=c[j],qe=(O==1?ot<le:ot>le)?De:y(ot),ge=a[j];qe==De?ge!=null?(z=ge,Z==null?(T(H,qe,L(z)),
ae=Z=U=z):z<Z?Z=z:z>U&&(U=z)):ge===null&&(ee=!0):(Z!=null&&G(H,De,L(Z),L(U),L(ae),L(z)),ge!=null?(z=ge,T(H,qe,L(z)),Z=U=ae=z):(Z=U=null,ge===null&&(ee=!0)),De=qe,le=W(De+O))}Z!=null&&Z!=U&&Pt!=De&&G(H,
De,L(Z),L(U),L(ae),L(z))}else for(let W=O==1?l:s;W>=l&&W<=s;W+=O){let Z=a[W];Z===null?ee=!0:Z!=null&&T(H,y(c[W]),L(Z))}let[E,ne]=_i(n,o);if(r.fill!=null||E!=0){let W=R.fill=new Path2D(H),Z=r.fillTo(n,
o,r.min,r.max,E),U=L(Z),ae=y(c[l]),z=y(c[s]);O==-1&&([z,ae]=[ae,z]),T(W,z,U),T(W,ae,U)}if(!r.spanGaps){let W=[];ee&&W.push(...bi(c,a,l,s,O,y,t)),R.gaps=W=r.gaps(n,o,l,s,W),R.clip=Ps(W,f.ori,_,v,S,C)}return ne!=
0&&(R.band=ne==2?[En(n,o,l,s,H,-1),En(n,o,l,s,H,1)]:En(n,o,l,s,H,ne)),R})}function Dm(e){let t=pe(e.align,1),n=pe(e.ascDesc,!1),o=pe(e.alignGaps,0),l=pe(e.extend,!1);return(s,r,c,a)=>_o(s,r,(f,h,g,p,_,v,S,C,P,y,L)=>{
[c,a]=Ms(g,c,a);let T=f.pxRound,{left:G,width:O}=s.bbox,R=ue=>T(v(ue,p,y,C)),H=ue=>T(S(ue,_,L,P)),ee=p.ori==0?Xo:el,V={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Yo},E=V.stroke,ne=p.
dir*(p.ori==0?1:-1),W=H(g[ne==1?c:a]),Z=R(h[ne==1?c:a]),U=Z,ae=Z;l&&t==-1&&(ae=G,ee(E,ae,W)),ee(E,Z,W);for(let ue=ne==1?c:a;ue>=c&&ue<=a;ue+=ne){let ve=g[ue];if(ve==null)continue;let le=R(h[ue]),j=H(ve);
t==1?ee(E,le,W):ee(E,U,j),ee(E,le,j),W=j,U=le}let z=U;l&&t==1&&(z=G+O,ee(E,z,W));let[Pt,De]=_i(s,r);if(f.fill!=null||Pt!=0){let ue=V.fill=new Path2D(E),ve=f.fillTo(s,r,f.min,f.max,Pt),le=H(ve);ee(ue,z,
le),ee(ue,ae,le)}if(!f.spanGaps){let ue=[];ue.push(...bi(h,g,c,a,ne,R,o));let ve=f.width*$e/2,le=n||t==1?ve:-ve,j=n||t==-1?-ve:ve;ue.forEach(ot=>{ot[0]+=le,ot[1]+=j}),V.gaps=ue=f.gaps(s,r,c,a,ue),V.clip=
Ps(ue,p.ori,C,P,y,L)}return De!=0&&(V.band=De==2?[En(s,r,c,a,E,-1),En(s,r,c,a,E,1)]:En(s,r,c,a,E,De)),V})}function Qc(e,t,n,o,l,s,r=Me){if(e.length>1){let c=null;for(let a=0,f=1/0;a<e.length;a++)if(t[a]!==
void 0){if(c!=null){let h=it(e[a]-e[c]);h<f&&(f=h,r=it(n(e[a],o,l,s)-n(e[c],o,l,s)))}c=a}}return r}function qm(e){e=e||Ol;let t=pe(e.size,[.6,Me,1]),n=e.align||0,o=e.gap||0,l=e.radius;l=l==null?[0,0]:
typeof l=="number"?[l,0]:l;let s=ie(l),r=1-t[0],c=pe(t[1],Me),a=pe(t[2],1),f=pe(e.disp,Ol),h=pe(e.each,_=>{}),{fill:g,stroke:p}=f;return(_,v,S,C)=>_o(_,v,(P,y,L,T,G,O,R,H,ee,V,E)=>{let ne=P.pxRound,W=n,
Z=o*$e,U=c*$e,ae=a*$e,z,Pt;T.ori==0?[z,Pt]=s(_,v):[Pt,z]=s(_,v);let De=T.dir*(T.ori==0?1:-1),ue=T.ori==0?Ns:wi,ve=T.ori==0?h:(q,Ee,lt,xo,Gn,mn,Jn)=>{h(q,Ee,lt,Gn,xo,Jn,mn)},le=pe(_.bands,pi).find(q=>q.
series[0]==v),j=le!=null?le.dir:0,ot=P.fillTo(_,v,P.min,P.max,j),kt=ne(R(ot,G,E,ee)),qe,ge,tn,Dt=V,Be=ne(P.width*$e),pn=!1,yn=null,Ut=null,An=null,wo=null;g!=null&&(Be==0||p!=null)&&(pn=!0,yn=g.values(
_,v,S,C),Ut=new Map,new Set(yn).forEach(q=>{q!=null&&Ut.set(q,new Path2D)}),Be>0&&(An=p.values(_,v,S,C),wo=new Map,new Set(An).forEach(q=>{q!=null&&wo.set(q,new Path2D)})));let{x0:yo,size:il}=f;if(yo!=
null&&il!=null){W=1,y=yo.values(_,v,S,C),yo.unit==2&&(y=y.map(lt=>_.posToVal(H+lt*V,T.key,!0)));let q=il.values(_,v,S,C);il.unit==2?ge=q[0]*V:ge=O(q[0],T,V,H)-O(0,T,V,H),Dt=Qc(y,L,O,T,V,H,Dt),tn=Dt-ge+
Z}else Dt=Qc(y,L,O,T,V,H,Dt),tn=Dt*r+Z,ge=Dt-tn;tn<1&&(tn=0),Be>=ge/2&&(Be=0),tn<5&&(ne=lu);let Ll=tn>0,Vn=Dt-tn-(Ll?Be:0);ge=ne(ti(Vn,ae,U)),qe=(W==0?ge/2:W==De?0:ge)-W*De*((W==0?Z/2:0)+(Ll?Be/2:0));
let St={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},vo=pn?null:new Path2D,vn=null;if(le!=null)vn=_.data[le.series[1]];else{let{y0:q,y1:Ee}=f;q!=null&&Ee!=null&&(L=Ee.values(_,v,S,C),vn=
q.values(_,v,S,C))}let Un=z*ge,te=Pt*ge;for(let q=De==1?S:C;q>=S&&q<=C;q+=De){let Ee=L[q];if(Ee==null)continue;if(vn!=null){let At=vn[q]??0;if(Ee-At==0)continue;kt=R(At,G,E,ee)}let lt=T.distr!=2||f!=null?
y[q]:q,xo=O(lt,T,V,H),Gn=R(pe(Ee,ot),G,E,ee),mn=ne(xo-qe),Jn=ne(Ct(Gn,kt)),qt=ne(dn(Gn,kt)),Gt=Jn-qt;if(Ee!=null){let At=Ee<0?te:Un,nn=Ee<0?Un:te;pn?(Be>0&&An[q]!=null&&ue(wo.get(An[q]),mn,qt+zt(Be/2),
ge,Ct(0,Gt-Be),At,nn),yn[q]!=null&&ue(Ut.get(yn[q]),mn,qt+zt(Be/2),ge,Ct(0,Gt-Be),At,nn)):ue(vo,mn,qt+zt(Be/2),ge,Ct(0,Gt-Be),At,nn),ve(_,v,q,mn-Be/2,qt,ge+Be,Gt)}}return Be>0?St.stroke=pn?wo:vo:pn||(St.
_fill=P.width==0?P._fill:P._stroke??P._fill,St.width=0),St.fill=pn?Ut:vo,St})}function Fm(e,t){let n=pe(t?.alignGaps,0);return(o,l,s,r)=>_o(o,l,(c,a,f,h,g,p,_,v,S,C,P)=>{[s,r]=Ms(f,s,r);let y=c.pxRound,
L=z=>y(p(z,h,C,v)),T=z=>y(_(z,g,P,S)),G,O,R;h.ori==0?(G=As,R=Xo,O=Au):(G=Os,R=el,O=Ou);let H=h.dir*(h.ori==0?1:-1),ee=L(a[H==1?s:r]),V=ee,E=[],ne=[];for(let z=H==1?s:r;z>=s&&z<=r;z+=H)if(f[z]!=null){let De=a[z],
ue=L(De);E.push(V=ue),ne.push(T(f[z]))}let W={stroke:e(E,ne,G,R,O,y),fill:null,clip:null,band:null,gaps:null,flags:Yo},Z=W.stroke,[U,ae]=_i(o,l);if(c.fill!=null||U!=0){let z=W.fill=new Path2D(Z),Pt=c.
fillTo(o,l,c.min,c.max,U),De=T(Pt);R(z,V,De),R(z,ee,De)}if(!c.spanGaps){let z=[];z.push(...bi(a,f,s,r,H,L,n)),W.gaps=z=c.gaps(o,l,s,r,z),W.clip=Ps(z,h.ori,v,S,C,P)}return ae!=0&&(W.band=ae==2?[En(o,l,
s,r,Z,-1),En(o,l,s,r,Z,1)]:En(o,l,s,r,Z,ae)),W})}function Hm(e){return Fm(Im,e)}function Im(e,t,n,o,l,s){let r=e.length;if(r<2)return null;let c=new Path2D;if(n(c,e[0],t[0]),r==2)o(c,e[1],t[1]);else{let a=Array(
r),f=Array(r-1),h=Array(r-1),g=Array(r-1);for(let p=0;p<r-1;p++)h[p]=t[p+1]-t[p],g[p]=e[p+1]-e[p],f[p]=h[p]/g[p];a[0]=f[0];for(let p=1;p<r-1;p++)f[p]===0||f[p-1]===0||f[p-1]>0!=f[p]>0?a[p]=0:(a[p]=3*(g[p-
1]+g[p])/((2*g[p]+g[p-1])/f[p-1]+(g[p]+2*g[p-1])/f[p]),isFinite(a[p])||(a[p]=0));a[r-1]=f[r-2];for(let p=0;p<r-1;p++)l(c,e[p]+g[p]/3,t[p]+a[p]*g[p]/3,e[p+1]-g[p]/3,t[p+1]-a[p+1]*g[p]/3,e[p+1],t[p+1])}
return c}var si=new Set;function Kc(){for(let e of si)e.syncRect(!0)}Zo&&($o(wp,Go,Kc),$o(yp,Go,Kc,!0),$o(xs,Go,()=>{ht.pxRatio=$e}));var Wm=Ru(),jm=Nu();function Yc(e,t,n,o){return(o?[e[0],e[1]].concat(
e.slice(2)):[e[0]].concat(e.slice(1))).map((s,r)=>ri(s,r,t,n))}function Bm(e,t){return e.map((n,o)=>o==0?{}:nt({},t,n))}function ri(e,t,n,o){return nt({},t==0?n:o,e)}function Du(e,t,n){return t==null?
Qo:[t,n]}var zm=Du;function Vm(e,t,n){return t==null?Qo:ks(t,n,fi,!0)}function qu(e,t,n,o){return t==null?Qo:Ts(t,n,e.scales[o].log,!1)}var Um=qu;function Fu(e,t,n,o){return t==null?Qo:ui(t,n,e.scales[o].
log,!1)}var Gm=Fu;function Jm(e,t,n,o,l){let s=Ct(Cc(e),Cc(t)),r=t-e,c=fn(l/o*r,n);do{let a=n[c],f=o*a/r;if(f>=l&&s+(a<5?zn.get(a):0)<=17)return[a,f]}while(++c<n.length);return[0,0]}function Zc(e){let t,
n;return e=e.replace(/(\d+)px/,(o,l)=>(t=rt((n=+l)*$e))+"px"),[e,t,n]}function Qm(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Te(t[2]*$e,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function ht(e,t,n){
let o={mode:pe(e.mode,1)},l=o.mode;function s(i,d,m,$){let b=d.valToPct(i);return $+m*(d.dir==-1?1-b:b)}function r(i,d,m,$){let b=d.valToPct(i);return $+m*(d.dir==-1?b:1-b)}function c(i,d,m,$){return d.
ori==0?s(i,d,m,$):r(i,d,m,$)}o.valToPosH=s,o.valToPosV=r;let a=!1;o.status=0;let f=o.root=Xt(np);if(e.id!=null&&(f.id=e.id),Bt(f,e.class),e.title){let i=Xt(sp,f);i.textContent=e.title}let h=un("canvas"),
g=o.ctx=h.getContext("2d"),p=Xt(rp,f);$o("click",p,i=>{i.target===v&&(Pe!=Lo||Fe!=Ro)&&gt.click(o,i)},!0);let _=o.under=Xt(ip,p);p.appendChild(h);let v=o.over=Xt(ap,p);e=Ko(e);let S=+pe(e.pxAlign,1),C=Jc(
S);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let P=e.ms||.001,y=o.series=l==1?Yc(e.series||[],Wc,Uc,!1):Bm(e.series||[null],Vc),L=o.axes=Yc(e.axes||[],Ic,Bc,!0),T=o.scales={},G=o.bands=
e.bands||[];G.forEach(i=>{i.fill=ie(i.fill||null),i.dir=pe(i.dir,-1)});let O=l==2?y[1].facets[0].scale:y[0].scale,R={axes:Bf,series:Ff},H=(e.drawOrder||["axes","series"]).map(i=>R[i]);function ee(i){let d=i.
distr==3?m=>Tn(m>0?m:i.clamp(o,m,i.min,i.max,i.key)):i.distr==4?m=>Gr(m,i.asinh):i.distr==100?m=>i.fwd(m):m=>m;return m=>{let $=d(m),{_min:b,_max:w}=i,x=w-b;return($-b)/x}}function V(i){let d=T[i];if(d==
null){let m=(e.scales||Ol)[i]||Ol;if(m.from!=null){V(m.from);let $=nt({},T[m.from],m,{key:i});$.valToPct=ee($),T[i]=$}else{d=T[i]=nt({},i==O?Mu:Am,m),d.key=i;let $=d.time,b=d.range,w=Bn(b);if((i!=O||l==
2&&!$)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?Mc:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?Mc:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Cs(b))){let x=b;b=(k,M,N)=>M==null?Qo:ks(M,N,x)}d.range=
ie(b||($?zm:i==O?d.distr==3?Um:d.distr==4?Gm:Du:d.distr==3?qu:d.distr==4?Fu:Vm)),d.auto=ie(w?!1:d.auto),d.clamp=ie(d.clamp||Pm),d._min=d._max=null,d.valToPct=ee(d)}}}V("x"),V("y"),l==1&&y.forEach(i=>{
V(i.scale)}),L.forEach(i=>{V(i.scale)});for(let i in e.scales)V(i);let E=T[O],ne=E.distr,W,Z;E.ori==0?(Bt(f,op),W=s,Z=r):(Bt(f,lp),W=r,Z=s);let U={};for(let i in T){let d=T[i];(d.min!=null||d.max!=null)&&
(U[i]={min:d.min,max:d.max},d.min=d.max=null)}let ae=e.tzDate||(i=>new Date(rt(i/P))),z=e.fmtDate||mi,Pt=P==1?om(ae):rm(ae),De=qc(ae,Dc(P==1?nm:sm,z)),ue=Hc(ae,Fc(am,z)),ve=[],le=o.legend=nt({},fm,e.legend),
j=o.cursor=nt({},gm,{drag:{y:l==2}},e.cursor),ot=le.show,kt=j.show,qe=le.markers;le.idxs=ve,qe.width=ie(qe.width),qe.dash=ie(qe.dash),qe.stroke=ie(qe.stroke),qe.fill=ie(qe.fill);let ge,tn,Dt,Be=[],pn=[],
yn,Ut=!1,An={};if(le.live){let i=y[1]?y[1].values:null;Ut=i!=null,yn=Ut?i(o,1,0):{_:0};for(let d in yn)An[d]=ai}if(ot)if(ge=un("table",mp,f),Dt=un("tbody",null,ge),le.mount(o,ge),Ut){tn=un("thead",null,
ge,Dt);let i=un("tr",null,tn);un("th",null,i);for(var wo in yn)un("th",pc,i).textContent=wo}else Bt(ge,$p),le.live&&Bt(ge,hp);let yo={show:!0},il={show:!1};function Ll(i,d){if(d==0&&(Ut||!le.live||l==
2))return Qo;let m=[],$=un("tr",gp,Dt,Dt.childNodes[d]);Bt($,i.class),i.show||Bt($,ho);let b=un("th",null,$);if(qe.show){let k=Xt(_p,b);if(d>0){let M=qe.width(o,d);M&&(k.style.border=M+"px "+qe.dash(o,
d)+" "+qe.stroke(o,d)),k.style.background=qe.fill(o,d)}}let w=Xt(pc,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,d>0&&(qe.show||(w.style.color=i.width>0?qe.stroke(o,d):
qe.fill(o,d)),St("click",b,k=>{if(j._lock)return;Kn(k);let M=y.indexOf(i);if((k.ctrlKey||k.metaKey)!=le.isolate){let N=y.some((D,F)=>F>0&&F!=M&&D.show);y.forEach((D,F)=>{F>0&&$n(F,N?F==M?yo:il:yo,!0,et.
setSeries)})}else $n(M,{show:!i.show},!0,et.setSeries)},!1),So&&St(gc,b,k=>{j._lock||(Kn(k),$n(y.indexOf(i),qo,!0,et.setSeries))},!1));for(var x in yn){let k=un("td",bp,$);k.textContent="--",m.push(k)}
return[$,m]}let Vn=new Map;function St(i,d,m,$=!0){let b=Vn.get(d)||{},w=j.bind[i](o,d,m,$);w&&($o(i,d,b[i]=w),Vn.set(d,b))}function vo(i,d,m){let $=Vn.get(d)||{};for(let b in $)(i==null||b==i)&&(ei(b,
d,$[b]),delete $[b]);i==null&&Vn.delete(d)}let vn=0,Un=0,te=0,q=0,Ee=0,lt=0,xo=Ee,Gn=lt,mn=te,Jn=q,qt=0,Gt=0,At=0,nn=0;o.bbox={};let Hs=!1,Rl=!1,ko=!1,Qn=!1,Dl=!1,Jt=!1;function Is(i,d,m){(m||i!=o.width||
d!=o.height)&&Ei(i,d),Po(!1),ko=!0,Rl=!0,Ao()}function Ei(i,d){o.width=vn=te=i,o.height=Un=q=d,Ee=lt=0,Af(),Of();let m=o.bbox;qt=m.left=po(Ee*$e,.5),Gt=m.top=po(lt*$e,.5),At=m.width=po(te*$e,.5),nn=m.
height=po(q*$e,.5)}let Ef=3;function Cf(){let i=!1,d=0;for(;!i;){d++;let m=Wf(d),$=jf(d);i=d==Ef||m&&$,i||(Ei(o.width,o.height),Rl=!0)}}function Pf({width:i,height:d}){Is(i,d)}o.setSize=Pf;function Af(){
let i=!1,d=!1,m=!1,$=!1;L.forEach((b,w)=>{if(b.show&&b._show){let{side:x,_size:k}=b,M=x%2,N=b.label!=null?b.labelSize:0,D=k+N;D>0&&(M?(te-=D,x==3?(Ee+=D,$=!0):m=!0):(q-=D,x==0?(lt+=D,i=!0):d=!0))}}),Yn[0]=
i,Yn[1]=m,Yn[2]=d,Yn[3]=$,te-=On[1]+On[3],Ee+=On[3],q-=On[2]+On[0],lt+=On[0]}function Of(){let i=Ee+te,d=lt+q,m=Ee,$=lt;function b(w,x){switch(w){case 1:return i+=x,i-x;case 2:return d+=x,d-x;case 3:return m-=
x,m+x;case 0:return $-=x,$+x}}L.forEach((w,x)=>{if(w.show&&w._show){let k=w.side;w._pos=b(k,w._size),w.label!=null&&(w._lpos=b(k,w.labelSize))}})}if(j.dataIdx==null){let i=j.hover,d=i.skip=new Set(i.skip??
[]);d.add(void 0);let m=i.prox=ie(i.prox),$=i.bias??=0;j.dataIdx=(b,w,x,k)=>{if(w==0)return x;let M=x,N=m(b,w,x,k)??Me,D=N>=0&&N<Me,F=E.ori==0?te:q,X=j.left,me=t[0],fe=t[w];if(d.has(fe[x])){M=null;let se=null,
J=null,B;if($==0||$==-1)for(B=x;se==null&&B-- >0;)d.has(fe[B])||(se=B);if($==0||$==1)for(B=x;J==null&&B++<fe.length;)d.has(fe[B])||(J=B);if(se!=null||J!=null)if(D){let Oe=se==null?-1/0:W(me[se],E,F,0),
Ge=J==null?1/0:W(me[J],E,F,0),pt=X-Oe,xe=Ge-X;pt<=xe?pt<=N&&(M=se):xe<=N&&(M=J)}else M=J==null?se:se==null?J:x-se<=J-x?se:J}else D&&it(X-W(me[x],E,F,0))>N&&(M=null);return M}}let Kn=i=>{j.event=i};j.idxs=
ve,j._lock=!1;let yt=j.points;yt.show=ie(yt.show),yt.size=ie(yt.size),yt.stroke=ie(yt.stroke),yt.width=ie(yt.width),yt.fill=ie(yt.fill);let hn=o.focus=nt({},e.focus||{alpha:.3},j.focus),So=hn.prox>=0,
Mo=So&&yt.one,Qt=[],To=[],Eo=[];function Ci(i,d){let m=yt.show(o,d);if(m instanceof HTMLElement)return Bt(m,pp),Bt(m,i.class),wn(m,-10,-10,te,q),v.insertBefore(m,Qt[d]),m}function Pi(i,d){if(l==1||d>0){
let m=l==1&&T[i.scale].time,$=i.value;i.value=m?Oc($)?Hc(ae,Fc($,z)):$||ue:$||Tm,i.label=i.label||(m?bm:_m)}if(Mo||d>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Wm||Ap,i.fillTo=ie(i.fillTo||Om),
i.pxAlign=+pe(i.pxAlign,S),i.pxRound=Jc(i.pxAlign),i.stroke=ie(i.stroke||null),i.fill=ie(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let m=Em(Ct(1,i.width),1),$=i.points=nt({},{size:m,width:Ct(
1,m*.2),stroke:i.stroke,space:m*2,paths:jm,_stroke:null,_fill:null},i.points);$.show=ie($.show),$.filter=ie($.filter),$.fill=ie($.fill),$.stroke=ie($.stroke),$.paths=ie($.paths),$.pxAlign=i.pxAlign}if(ot){
let m=Ll(i,d);Be.splice(d,0,m[0]),pn.splice(d,0,m[1]),le.values.push(null)}if(kt){ve.splice(d,0,null);let m=null;Mo?d==0&&(m=Ci(i,d)):d>0&&(m=Ci(i,d)),Qt.splice(d,0,m),To.splice(d,0,0),Eo.splice(d,0,0)}
dt("addSeries",d)}function Nf(i,d){d=d??y.length,i=l==1?ri(i,d,Wc,Uc):ri(i,d,{},Vc),y.splice(d,0,i),Pi(y[d],d)}o.addSeries=Nf;function Lf(i){if(y.splice(i,1),ot){le.values.splice(i,1),pn.splice(i,1);let d=Be.
splice(i,1)[0];vo(null,d.firstChild),d.remove()}kt&&(ve.splice(i,1),Qt.splice(i,1)[0].remove(),To.splice(i,1),Eo.splice(i,1)),dt("delSeries",i)}o.delSeries=Lf;let Yn=[!1,!1,!1,!1];function Rf(i,d){if(i.
_show=i.show,i.show){let m=i.side%2,$=T[i.scale];$==null&&(i.scale=m?y[1].scale:O,$=T[i.scale]);let b=$.time;i.size=ie(i.size),i.space=ie(i.space),i.rotate=ie(i.rotate),Bn(i.incrs)&&i.incrs.forEach(x=>{
!zn.has(x)&&zn.set(x,iu(x))}),i.incrs=ie(i.incrs||($.distr==2?Xp:b?P==1?tm:lm:mo)),i.splits=ie(i.splits||(b&&$.distr==1?Pt:$.distr==3?ni:$.distr==4?vm:ym)),i.stroke=ie(i.stroke),i.grid.stroke=ie(i.grid.
stroke),i.ticks.stroke=ie(i.ticks.stroke),i.border.stroke=ie(i.border.stroke);let w=i.values;i.values=Bn(w)&&!Bn(w[0])?ie(w):b?Bn(w)?qc(ae,Dc(w,z)):Oc(w)?im(ae,w):w||De:w||wm,i.filter=ie(i.filter||($.
distr>=3&&$.log==10?Sm:$.distr==3&&$.log==2?Mm:su)),i.font=Zc(i.font),i.labelFont=Zc(i.labelFont),i._size=i.size(o,null,d,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Yn[d]=
!0,i._el=Xt(cp,p))}}function al(i,d,m,$){let[b,w,x,k]=m,M=d%2,N=0;return M==0&&(k||w)&&(N=d==0&&!b||d==2&&!x?rt(Ic.size/3):0),M==1&&(b||x)&&(N=d==1&&!w||d==3&&!k?rt(Bc.size/2):0),N}let Ai=o.padding=(e.
padding||[al,al,al,al]).map(i=>ie(pe(i,al))),On=o._padding=Ai.map((i,d)=>i(o,d,Yn,0)),$t,at=null,ct=null,ql=l==1?y[0].idxs:null,on=null,cl=!1;function Oi(i,d){if(t=i??[],o.data=o._data=t,l==2){$t=0;for(let m=1;m<
y.length;m++)$t+=t[m][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),on=t[0],$t=on.length;let m=t;if(ne==2){m=t.slice();let $=m[0]=Array($t);for(let b=0;b<$t;b++)$[b]=b}o._data=t=m}if(Po(!0),dt("\
setData"),ne==2&&(ko=!0),d!==!1){let m=E;m.auto(o,cl)?Ws():Ln(O,m.min,m.max),Qn=Qn||j.left>=0,Jt=!0,Ao()}}o.setData=Oi;function Ws(){cl=!0;let i,d;l==1&&($t>0?(at=ql[0]=0,ct=ql[1]=$t-1,i=t[0][at],d=t[0][ct],
ne==2?(i=at,d=ct):i==d&&(ne==3?[i,d]=Ts(i,i,E.log,!1):ne==4?[i,d]=ui(i,i,E.log,!1):E.time?d=i+rt(86400/P):[i,d]=ks(i,d,fi,!0))):(at=ql[0]=i=null,ct=ql[1]=d=null)),Ln(O,i,d)}let Fl,Co,js,Bs,zs,Vs,Us,Gs,
Js,Ot;function Ni(i,d,m,$,b,w){i??=hc,m??=pi,$??="butt",b??=hc,w??="round",i!=Fl&&(g.strokeStyle=Fl=i),b!=Co&&(g.fillStyle=Co=b),d!=js&&(g.lineWidth=js=d),w!=zs&&(g.lineJoin=zs=w),$!=Vs&&(g.lineCap=Vs=
$),m!=Bs&&g.setLineDash(Bs=m)}function Li(i,d,m,$){d!=Co&&(g.fillStyle=Co=d),i!=Us&&(g.font=Us=i),m!=Gs&&(g.textAlign=Gs=m),$!=Js&&(g.textBaseline=Js=$)}function Qs(i,d,m,$,b=0){if($.length>0&&i.auto(
o,cl)&&(d==null||d.min==null)){let w=pe(at,0),x=pe(ct,$.length-1),k=m.min==null?Sp($,w,x,b,i.distr==3):[m.min,m.max];i.min=dn(i.min,m.min=k[0]),i.max=Ct(i.max,m.max=k[1])}}let Ri={min:null,max:null};function Df(){
for(let $ in T){let b=T[$];U[$]==null&&(b.min==null||U[O]!=null&&b.auto(o,cl))&&(U[$]=Ri)}for(let $ in T){let b=T[$];U[$]==null&&b.from!=null&&U[b.from]!=null&&(U[$]=Ri)}U[O]!=null&&Po(!0);let i={};for(let $ in U){
let b=U[$];if(b!=null){let w=i[$]=Ko(T[$],Lp);if(b.min!=null)nt(w,b);else if($!=O||l==2)if($t==0&&w.from==null){let x=w.range(o,null,null,$);w.min=x[0],w.max=x[1]}else w.min=Me,w.max=-Me}}if($t>0){y.forEach(
($,b)=>{if(l==1){let w=$.scale,x=U[w];if(x==null)return;let k=i[w];if(b==0){let M=k.range(o,k.min,k.max,w);k.min=M[0],k.max=M[1],at=fn(k.min,t[0]),ct=fn(k.max,t[0]),ct-at>1&&(t[0][at]<k.min&&at++,t[0][ct]>
k.max&&ct--),$.min=on[at],$.max=on[ct]}else $.show&&$.auto&&Qs(k,x,$,t[b],$.sorted);$.idxs[0]=at,$.idxs[1]=ct}else if(b>0&&$.show&&$.auto){let[w,x]=$.facets,k=w.scale,M=x.scale,[N,D]=t[b],F=i[k],X=i[M];
F!=null&&Qs(F,U[k],w,N,w.sorted),X!=null&&Qs(X,U[M],x,D,x.sorted),$.min=x.min,$.max=x.max}});for(let $ in i){let b=i[$],w=U[$];if(b.from==null&&(w==null||w.min==null)){let x=b.range(o,b.min==Me?null:b.
min,b.max==-Me?null:b.max,$);b.min=x[0],b.max=x[1]}}}for(let $ in i){let b=i[$];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let x=b.range(o,w.min,w.max,$);b.min=x[0],b.max=x[1]}}}
let d={},m=!1;for(let $ in i){let b=i[$],w=T[$];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let x=w.distr;w._min=x==3?Tn(w.min):x==4?Gr(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?
Tn(w.max):x==4?Gr(w.max,w.asinh):x==100?w.fwd(w.max):w.max,d[$]=m=!0}}if(m){y.forEach(($,b)=>{l==2?b>0&&d.y&&($._paths=null):d[$.scale]&&($._paths=null)});for(let $ in d)ko=!0,dt("setScale",$);kt&&j.left>=
0&&(Qn=Jt=!0)}for(let $ in U)U[$]=null}function qf(i){let d=ti(at-1,0,$t-1),m=ti(ct+1,0,$t-1);for(;i[d]==null&&d>0;)d--;for(;i[m]==null&&m<$t-1;)m++;return[d,m]}function Ff(){if($t>0){let i=y.some(d=>d.
_focus)&&Ot!=hn.alpha;i&&(g.globalAlpha=Ot=hn.alpha),y.forEach((d,m)=>{if(m>0&&d.show&&(Di(m,!1),Di(m,!0),d._paths==null)){let $=Ot;Ot!=d.alpha&&(g.globalAlpha=Ot=d.alpha);let b=l==2?[0,t[m][0].length-
1]:qf(t[m]);d._paths=d.paths(o,m,b[0],b[1]),Ot!=$&&(g.globalAlpha=Ot=$)}}),y.forEach((d,m)=>{if(m>0&&d.show){let $=Ot;Ot!=d.alpha&&(g.globalAlpha=Ot=d.alpha),d._paths!=null&&qi(m,!1);{let b=d._paths!=
null?d._paths.gaps:null,w=d.points.show(o,m,at,ct,b),x=d.points.filter(o,m,w,b);(w||x)&&(d.points._paths=d.points.paths(o,m,at,ct,x),qi(m,!0))}Ot!=$&&(g.globalAlpha=Ot=$),dt("drawSeries",m)}}),i&&(g.globalAlpha=
Ot=1)}}function Di(i,d){let m=d?y[i].points:y[i];m._stroke=m.stroke(o,i),m._fill=m.fill(o,i)}function qi(i,d){let m=d?y[i].points:y[i],{stroke:$,fill:b,clip:w,flags:x,_stroke:k=m._stroke,_fill:M=m._fill,
_width:N=m.width}=m._paths;N=Te(N*$e,3);let D=null,F=N%2/2;d&&M==null&&(M=N>0?"#fff":k);let X=m.pxAlign==1&&F>0;if(X&&g.translate(F,F),!d){let me=qt-N/2,fe=Gt-N/2,se=At+N,J=nn+N;D=new Path2D,D.rect(me,
fe,se,J)}d?Ks(k,N,m.dash,m.cap,M,$,b,x,w):Hf(i,k,N,m.dash,m.cap,M,$,b,x,D,w),X&&g.translate(-F,-F)}function Hf(i,d,m,$,b,w,x,k,M,N,D){let F=!1;M!=0&&G.forEach((X,me)=>{if(X.series[0]==i){let fe=y[X.series[1]],
se=t[X.series[1]],J=(fe._paths||Ol).band;Bn(J)&&(J=X.dir==1?J[0]:J[1]);let B,Oe=null;fe.show&&J&&Tp(se,at,ct)?(Oe=X.fill(o,me)||w,B=fe._paths.clip):J=null,Ks(d,m,$,b,Oe,x,k,M,N,D,B,J),F=!0}}),F||Ks(d,
m,$,b,w,x,k,M,N,D)}let Fi=Yo|li;function Ks(i,d,m,$,b,w,x,k,M,N,D,F){Ni(i,d,m,$,b),(M||N||F)&&(g.save(),M&&g.clip(M),N&&g.clip(N)),F?(k&Fi)==Fi?(g.clip(F),D&&g.clip(D),Il(b,x),Hl(i,w,d)):k&li?(Il(b,x),
g.clip(F),Hl(i,w,d)):k&Yo&&(g.save(),g.clip(F),D&&g.clip(D),Il(b,x),g.restore(),Hl(i,w,d)):(Il(b,x),Hl(i,w,d)),(M||N||F)&&g.restore()}function Hl(i,d,m){m>0&&(d instanceof Map?d.forEach(($,b)=>{g.strokeStyle=
Fl=b,g.stroke($)}):d!=null&&i&&g.stroke(d))}function Il(i,d){d instanceof Map?d.forEach((m,$)=>{g.fillStyle=Co=$,g.fill(m)}):d!=null&&i&&g.fill(d)}function If(i,d,m,$){let b=L[i],w;if($<=0)w=[0,0];else{
let x=b._space=b.space(o,i,d,m,$),k=b._incrs=b.incrs(o,i,d,m,$,x);w=Jm(d,m,k,$,x)}return b._found=w}function Ys(i,d,m,$,b,w,x,k,M,N){let D=x%2/2;S==1&&g.translate(D,D),Ni(k,x,M,N,k),g.beginPath();let F,
X,me,fe,se=b+($==0||$==3?-w:w);m==0?(X=b,fe=se):(F=b,me=se);for(let J=0;J<i.length;J++)d[J]!=null&&(m==0?F=me=i[J]:X=fe=i[J],g.moveTo(F,X),g.lineTo(me,fe));g.stroke(),S==1&&g.translate(-D,-D)}function Wf(i){
let d=!0;return L.forEach((m,$)=>{if(!m.show)return;let b=T[m.scale];if(b.min==null){m._show&&(d=!1,m._show=!1,Po(!1));return}else m._show||(d=!1,m._show=!0,Po(!1));let w=m.side,x=w%2,{min:k,max:M}=b,
[N,D]=If($,k,M,x==0?te:q);if(D==0)return;let F=b.distr==2,X=m._splits=m.splits(o,$,k,M,N,D,F),me=b.distr==2?X.map(B=>on[B]):X,fe=b.distr==2?on[X[1]]-on[X[0]]:N,se=m._values=m.values(o,m.filter(o,me,$,
D,fe),$,D,fe);m._rotate=w==2?m.rotate(o,se,$,D):0;let J=m._size;m._size=en(m.size(o,se,$,i)),J!=null&&m._size!=J&&(d=!1)}),d}function jf(i){let d=!0;return Ai.forEach((m,$)=>{let b=m(o,$,Yn,i);b!=On[$]&&
(d=!1),On[$]=b}),d}function Bf(){for(let i=0;i<L.length;i++){let d=L[i];if(!d.show||!d._show)continue;let m=d.side,$=m%2,b,w,x=d.stroke(o,i),k=m==0||m==3?-1:1,[M,N]=d._found;if(d.label!=null){let Tt=d.
labelGap*k,It=rt((d._lpos+Tt)*$e);Li(d.labelFont[0],x,"center",m==2?"top":mc),g.save(),$==1?(b=w=0,g.translate(It,rt(Gt+nn/2)),g.rotate((m==3?-vs:vs)/2)):(b=rt(qt+At/2),w=It);let eo=ou(d.label)?d.label(
o,i,M,N):d.label;g.fillText(eo,b,w),g.restore()}if(N==0)continue;let D=T[d.scale],F=$==0?At:nn,X=$==0?qt:Gt,me=d._splits,fe=D.distr==2?me.map(Tt=>on[Tt]):me,se=D.distr==2?on[me[1]]-on[me[0]]:M,J=d.ticks,
B=d.border,Oe=J.show?J.size:0,Ge=rt(Oe*$e),pt=rt((d.alignTo==2?d._size-Oe-d.gap:d.gap)*$e),xe=d._rotate*-vs/180,Je=C(d._pos*$e),Ft=(Ge+pt)*k,Mt=Je+Ft;w=$==0?Mt:0,b=$==1?Mt:0;let Kt=d.font[0],ln=d.align==
1?Vo:d.align==2?zr:xe>0?Vo:xe<0?zr:$==0?"center":m==3?zr:Vo,_n=xe||$==1?"middle":m==2?"top":mc;Li(Kt,x,ln,_n);let Ht=d.font[1]*d.lineGap,Yt=me.map(Tt=>C(c(Tt,D,F,X))),sn=d._values;for(let Tt=0;Tt<sn.length;Tt++){
let It=sn[Tt];if(It!=null){$==0?b=Yt[Tt]:w=Yt[Tt],It=""+It;let eo=It.indexOf(`
`)==-1?[It]:It.split(/\n/gm);for(let Et=0;Et<eo.length;Et++){let oa=eo[Et];xe?(g.save(),g.translate(b,w+Et*Ht),g.rotate(xe),g.fillText(oa,0,0),g.restore()):g.fillText(oa,b,w+Et*Ht)}}}J.show&&Ys(Yt,J.filter(
o,fe,i,N,se),$,m,Je,Ge,Te(J.width*$e,3),J.stroke(o,i),J.dash,J.cap);let bn=d.grid;bn.show&&Ys(Yt,bn.filter(o,fe,i,N,se),$,$==0?2:1,$==0?Gt:qt,$==0?nn:At,Te(bn.width*$e,3),bn.stroke(o,i),bn.dash,bn.cap),
B.show&&Ys([Je],[1],$==0?1:0,$==0?1:2,$==1?Gt:qt,$==1?nn:At,Te(B.width*$e,3),B.stroke(o,i),B.dash,B.cap)}dt("drawAxes")}function Po(i){y.forEach((d,m)=>{m>0&&(d._paths=null,i&&(l==1?(d.min=null,d.max=
null):d.facets.forEach($=>{$.min=null,$.max=null})))})}let Wl=!1,Zs=!1,ul=[];function zf(){Zs=!1;for(let i=0;i<ul.length;i++)dt(...ul[i]);ul.length=0}function Ao(){Wl||(Wp(Hi),Wl=!0)}function Vf(i,d=!1){
Wl=!0,Zs=d,i(o),Hi(),d&&ul.length>0&&queueMicrotask(zf)}o.batch=Vf;function Hi(){if(Hs&&(Df(),Hs=!1),ko&&(Cf(),ko=!1),Rl){if(Re(_,Vo,Ee),Re(_,"top",lt),Re(_,El,te),Re(_,Cl,q),Re(v,Vo,Ee),Re(v,"top",lt),
Re(v,El,te),Re(v,Cl,q),Re(p,El,vn),Re(p,Cl,Un),h.width=rt(vn*$e),h.height=rt(Un*$e),L.forEach(({_el:i,_show:d,_size:m,_pos:$,side:b})=>{if(i!=null)if(d){let w=b===3||b===0?m:0,x=b%2==1;Re(i,x?"left":"\
top",$-w),Re(i,x?"width":"height",m),Re(i,x?"top":"left",x?lt:Ee),Re(i,x?"height":"width",x?q:te),Xr(i,ho)}else Bt(i,ho)}),Fl=Co=js=zs=Vs=Us=Gs=Js=Bs=null,Ot=1,pl(!0),Ee!=xo||lt!=Gn||te!=mn||q!=Jn){Po(
!1);let i=te/mn,d=q/Jn;if(kt&&!Qn&&j.left>=0){j.left*=i,j.top*=d,Oo&&wn(Oo,rt(j.left),0,te,q),No&&wn(No,0,rt(j.top),te,q);for(let m=0;m<Qt.length;m++){let $=Qt[m];$!=null&&(To[m]*=i,Eo[m]*=d,wn($,en(To[m]),
en(Eo[m]),te,q))}}if(Ae.show&&!Dl&&Ae.left>=0&&Ae.width>0){Ae.left*=i,Ae.width*=i,Ae.top*=d,Ae.height*=d;for(let m in lr)Re(Do,m,Ae[m])}xo=Ee,Gn=lt,mn=te,Jn=q}dt("setSize"),Rl=!1}vn>0&&Un>0&&(g.clearRect(
0,0,h.width,h.height),dt("drawClear"),H.forEach(i=>i()),dt("draw")),Ae.show&&Dl&&(jl(Ae),Dl=!1),kt&&Qn&&(Xn(null,!0,!1),Qn=!1),le.show&&le.live&&Jt&&(nr(),Jt=!1),a||(a=!0,o.status=1,dt("ready")),cl=!1,
Wl=!1}o.redraw=(i,d)=>{ko=d||!1,i!==!1?Ln(O,E.min,E.max):Ao()};function Xs(i,d){let m=T[i];if(m.from==null){if($t==0){let $=m.range(o,d.min,d.max,i);d.min=$[0],d.max=$[1]}if(d.min>d.max){let $=d.min;d.
min=d.max,d.max=$}if($t>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;i==O&&m.distr==2&&$t>0&&(d.min=fn(d.min,t[0]),d.max=fn(d.max,t[0]),d.min==d.max&&d.max++),U[i]=d,Hs=!0,Ao()}}o.setScale=Xs;
let er,tr,Oo,No,Ii,Wi,Lo,Ro,ji,Bi,Pe,Fe,Nn=!1,gt=j.drag,ut=gt.x,ft=gt.y;kt&&(j.x&&(er=Xt(fp,v)),j.y&&(tr=Xt(dp,v)),E.ori==0?(Oo=er,No=tr):(Oo=tr,No=er),Pe=j.left,Fe=j.top);let Ae=o.select=nt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Do=Ae.show?Xt(up,Ae.over?v:_):null;function jl(i,d){if(Ae.show){for(let m in i)Ae[m]=i[m],m in lr&&Re(Do,m,i[m]);d!==!1&&dt("setSelect")}}o.setSelect=jl;
function Uf(i){if(y[i].show)ot&&Xr(Be[i],ho);else if(ot&&Bt(Be[i],ho),kt){let m=Mo?Qt[0]:Qt[i];m!=null&&wn(m,-10,-10,te,q)}}function Ln(i,d,m){Xs(i,{min:d,max:m})}function $n(i,d,m,$){d.focus!=null&&Yf(
i),d.show!=null&&y.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=d.show,Uf(w),l==2?(Ln(b.facets[0].scale,null,null),Ln(b.facets[1].scale,null,null)):Ln(b.scale,null,null),Ao())}),m!==!1&&dt("setSeries",
i,d),$&&ml("setSeries",o,i,d)}o.setSeries=$n;function Gf(i,d){nt(G[i],d)}function Jf(i,d){i.fill=ie(i.fill||null),i.dir=pe(i.dir,-1),d=d??G.length,G.splice(d,0,i)}function Qf(i){i==null?G.length=0:G.splice(
i,1)}o.addBand=Jf,o.setBand=Gf,o.delBand=Qf;function Kf(i,d){y[i].alpha=d,kt&&Qt[i]!=null&&(Qt[i].style.opacity=d),ot&&Be[i]&&(Be[i].style.opacity=d)}let xn,Rn,Zn,qo={focus:!0};function Yf(i){if(i!=Zn){
let d=i==null,m=hn.alpha!=1;y.forEach(($,b)=>{if(l==1||b>0){let w=d||b==0||b==i;$._focus=d?null:w,m&&Kf(b,w?1:hn.alpha)}}),Zn=i,m&&Ao()}}ot&&So&&St(_c,ge,i=>{j._lock||(Kn(i),Zn!=null&&$n(null,qo,!0,et.
setSeries))});function gn(i,d,m){let $=T[d];m&&(i=i/$e-($.ori==1?lt:Ee));let b=te;$.ori==1&&(b=q,i=b-i),$.dir==-1&&(i=b-i);let w=$._min,x=$._max,k=i/b,M=w+(x-w)*k,N=$.distr;return N==3?Jo(10,M):N==4?Cp(
M,$.asinh):N==100?$.bwd(M):M}function Zf(i,d){let m=gn(i,O,d);return fn(m,t[0],at,ct)}o.valToIdx=i=>fn(i,t[0]),o.posToIdx=Zf,o.posToVal=gn,o.valToPos=(i,d,m)=>T[d].ori==0?s(i,T[d],m?At:te,m?qt:0):r(i,
T[d],m?nn:q,m?Gt:0),o.setCursor=(i,d,m)=>{Pe=i.left,Fe=i.top,Xn(null,d,m)};function zi(i,d){Re(Do,Vo,Ae.left=i),Re(Do,El,Ae.width=d)}function Vi(i,d){Re(Do,"top",Ae.top=i),Re(Do,Cl,Ae.height=d)}let fl=E.
ori==0?zi:Vi,dl=E.ori==1?zi:Vi;function Xf(){if(ot&&le.live)for(let i=l==2?1:0;i<y.length;i++){if(i==0&&Ut)continue;let d=le.values[i],m=0;for(let $ in d)pn[i][m++].firstChild.nodeValue=d[$]}}function nr(i,d){
if(i!=null&&(i.idxs?i.idxs.forEach((m,$)=>{ve[$]=m}):Np(i.idx)||ve.fill(i.idx),le.idx=ve[0]),ot&&le.live){for(let m=0;m<y.length;m++)(m>0||l==1&&!Ut)&&ed(m,ve[m]);Xf()}Jt=!1,d!==!1&&dt("setLegend")}o.
setLegend=nr;function ed(i,d){let m=y[i],$=i==0&&ne==2?on:t[i],b;Ut?b=m.values(o,i,d)??An:(b=m.value(o,d==null?null:$[d],i,d),b=b==null?An:{_:b}),le.values[i]=b}function Xn(i,d,m){ji=Pe,Bi=Fe,[Pe,Fe]=
j.move(o,Pe,Fe),j.left=Pe,j.top=Fe,kt&&(Oo&&wn(Oo,rt(Pe),0,te,q),No&&wn(No,0,rt(Fe),te,q));let $,b=at>ct;xn=Me,Rn=null;let w=E.ori==0?te:q,x=E.ori==1?te:q;if(Pe<0||$t==0||b){$=j.idx=null;for(let k=0;k<
y.length;k++){let M=Qt[k];M!=null&&wn(M,-10,-10,te,q)}So&&$n(null,qo,!0,i==null&&et.setSeries),le.live&&(ve.fill($),Jt=!0)}else{let k,M,N;l==1&&(k=E.ori==0?Pe:Fe,M=gn(k,O),$=j.idx=fn(M,t[0],at,ct),N=W(
t[0][$],E,w,0));let D=-10,F=-10,X=0,me=0,fe=!0,se="",J="";for(let B=l==2?1:0;B<y.length;B++){let Oe=y[B],Ge=ve[B],pt=Ge==null?null:l==1?t[B][Ge]:t[B][1][Ge],xe=j.dataIdx(o,B,$,M),Je=xe==null?null:l==1?
t[B][xe]:t[B][1][xe];if(Jt=Jt||Je!=pt||xe!=Ge,ve[B]=xe,B>0&&Oe.show){let Ft=xe==null?-10:xe==$?N:W(l==1?t[0][xe]:t[B][0][xe],E,w,0),Mt=Je==null?-10:Z(Je,l==1?T[Oe.scale]:T[Oe.facets[1].scale],x,0);if(So&&
Je!=null){let Kt=E.ori==1?Pe:Fe,ln=it(hn.dist(o,B,xe,Mt,Kt));if(ln<xn){let _n=hn.bias;if(_n!=0){let Ht=gn(Kt,Oe.scale),Yt=Je>=0?1:-1,sn=Ht>=0?1:-1;sn==Yt&&(sn==1?_n==1?Je>=Ht:Je<=Ht:_n==1?Je<=Ht:Je>=Ht)&&
(xn=ln,Rn=B)}else xn=ln,Rn=B}}if(Jt||Mo){let Kt,ln;E.ori==0?(Kt=Ft,ln=Mt):(Kt=Mt,ln=Ft);let _n,Ht,Yt,sn,bn,Tt,It=!0,eo=yt.bbox;if(eo!=null){It=!1;let Et=eo(o,B);Yt=Et.left,sn=Et.top,_n=Et.width,Ht=Et.
height}else Yt=Kt,sn=ln,_n=Ht=yt.size(o,B);if(Tt=yt.fill(o,B),bn=yt.stroke(o,B),Mo)B==Rn&&xn<=hn.prox&&(D=Yt,F=sn,X=_n,me=Ht,fe=It,se=Tt,J=bn);else{let Et=Qt[B];Et!=null&&(To[B]=Yt,Eo[B]=sn,Sc(Et,_n,Ht,
It),xc(Et,Tt,bn),wn(Et,en(Yt),en(sn),te,q))}}}}if(Mo){let B=hn.prox,Oe=Zn==null?xn<=B:xn>B||Rn!=Zn;if(Jt||Oe){let Ge=Qt[0];Ge!=null&&(To[0]=D,Eo[0]=F,Sc(Ge,X,me,fe),xc(Ge,se,J),wn(Ge,en(D),en(F),te,q))}}}
if(Ae.show&&Nn)if(i!=null){let[k,M]=et.scales,[N,D]=et.match,[F,X]=i.cursor.sync.scales,me=i.cursor.drag;if(ut=me._x,ft=me._y,ut||ft){let{left:fe,top:se,width:J,height:B}=i.select,Oe=i.scales[F].ori,Ge=i.
posToVal,pt,xe,Je,Ft,Mt,Kt=k!=null&&N(k,F),ln=M!=null&&D(M,X);Kt&&ut?(Oe==0?(pt=fe,xe=J):(pt=se,xe=B),Je=T[k],Ft=W(Ge(pt,F),Je,w,0),Mt=W(Ge(pt+xe,F),Je,w,0),fl(dn(Ft,Mt),it(Mt-Ft))):fl(0,w),ln&&ft?(Oe==
1?(pt=fe,xe=J):(pt=se,xe=B),Je=T[M],Ft=Z(Ge(pt,X),Je,x,0),Mt=Z(Ge(pt+xe,X),Je,x,0),dl(dn(Ft,Mt),it(Mt-Ft))):dl(0,x)}else sr()}else{let k=it(ji-Ii),M=it(Bi-Wi);if(E.ori==1){let X=k;k=M,M=X}ut=gt.x&&k>=
gt.dist,ft=gt.y&&M>=gt.dist;let N=gt.uni;N!=null?ut&&ft&&(ut=k>=N,ft=M>=N,!ut&&!ft&&(M>k?ft=!0:ut=!0)):gt.x&&gt.y&&(ut||ft)&&(ut=ft=!0);let D,F;ut&&(E.ori==0?(D=Lo,F=Pe):(D=Ro,F=Fe),fl(dn(D,F),it(F-D)),
ft||dl(0,x)),ft&&(E.ori==1?(D=Lo,F=Pe):(D=Ro,F=Fe),dl(dn(D,F),it(F-D)),ut||fl(0,w)),!ut&&!ft&&(fl(0,0),dl(0,0))}if(gt._x=ut,gt._y=ft,i==null){if(m){if(na!=null){let[k,M]=et.scales;et.values[0]=k!=null?
gn(E.ori==0?Pe:Fe,k):null,et.values[1]=M!=null?gn(E.ori==1?Pe:Fe,M):null}ml(Vr,o,Pe,Fe,te,q,$)}if(So){let k=m&&et.setSeries,M=hn.prox;Zn==null?xn<=M&&$n(Rn,qo,!0,k):xn>M?$n(null,qo,!0,k):Rn!=Zn&&$n(Rn,
qo,!0,k)}}Jt&&(le.idx=$,nr()),d!==!1&&dt("setCursor")}let Dn=null;Object.defineProperty(o,"rect",{get(){return Dn==null&&pl(!1),Dn}});function pl(i=!1){i?Dn=null:(Dn=v.getBoundingClientRect(),dt("sync\
Rect",Dn))}function Ui(i,d,m,$,b,w,x){j._lock||Nn&&i!=null&&i.movementX==0&&i.movementY==0||(or(i,d,m,$,b,w,x,!1,i!=null),i!=null?Xn(null,!0,!0):Xn(d,!0,!1))}function or(i,d,m,$,b,w,x,k,M){if(Dn==null&&
pl(!1),Kn(i),i!=null)m=i.clientX-Dn.left,$=i.clientY-Dn.top;else{if(m<0||$<0){Pe=-10,Fe=-10;return}let[N,D]=et.scales,F=d.cursor.sync,[X,me]=F.values,[fe,se]=F.scales,[J,B]=et.match,Oe=d.axes[0].side%
2==1,Ge=E.ori==0?te:q,pt=E.ori==1?te:q,xe=Oe?w:b,Je=Oe?b:w,Ft=Oe?$:m,Mt=Oe?m:$;if(fe!=null?m=J(N,fe)?c(X,T[N],Ge,0):-10:m=Ge*(Ft/xe),se!=null?$=B(D,se)?c(me,T[D],pt,0):-10:$=pt*(Mt/Je),E.ori==1){let Kt=m;
m=$,$=Kt}}M&&(d==null||d.cursor.event.type==Vr)&&((m<=1||m>=te-1)&&(m=po(m,te)),($<=1||$>=q-1)&&($=po($,q))),k?(Ii=m,Wi=$,[Lo,Ro]=j.move(o,m,$)):(Pe=m,Fe=$)}let lr={width:0,height:0,left:0,top:0};function sr(){
jl(lr,!1)}let Gi,Ji,Qi,Ki;function Yi(i,d,m,$,b,w,x){Nn=!0,ut=ft=gt._x=gt._y=!1,or(i,d,m,$,b,w,x,!0,!1),i!=null&&(St(Ur,Yr,Zi,!1),ml($c,o,Lo,Ro,te,q,null));let{left:k,top:M,width:N,height:D}=Ae;Gi=k,Ji=
M,Qi=N,Ki=D}function Zi(i,d,m,$,b,w,x){Nn=gt._x=gt._y=!1,or(i,d,m,$,b,w,x,!1,!0);let{left:k,top:M,width:N,height:D}=Ae,F=N>0||D>0,X=Gi!=k||Ji!=M||Qi!=N||Ki!=D;if(F&&X&&jl(Ae),gt.setScale&&F&&X){let me=k,
fe=N,se=M,J=D;if(E.ori==1&&(me=M,fe=D,se=k,J=N),ut&&Ln(O,gn(me,O),gn(me+fe,O)),ft)for(let B in T){let Oe=T[B];B!=O&&Oe.from==null&&Oe.min!=Me&&Ln(B,gn(se+J,B),gn(se,B))}sr()}else j.lock&&(j._lock=!j._lock,
Xn(d,!0,i!=null));i!=null&&(vo(Ur,Yr),ml(Ur,o,Pe,Fe,te,q,null))}function td(i,d,m,$,b,w,x){if(j._lock)return;Kn(i);let k=Nn;if(Nn){let M=!0,N=!0,D=10,F,X;E.ori==0?(F=ut,X=ft):(F=ft,X=ut),F&&X&&(M=Pe<=
D||Pe>=te-D,N=Fe<=D||Fe>=q-D),F&&M&&(Pe=Pe<Lo?0:te),X&&N&&(Fe=Fe<Ro?0:q),Xn(null,!0,!0),Nn=!1}Pe=-10,Fe=-10,ve.fill(null),Xn(null,!0,!0),k&&(Nn=k)}function Xi(i,d,m,$,b,w,x){j._lock||(Kn(i),Ws(),sr(),
i!=null&&ml(bc,o,Pe,Fe,te,q,null))}function ea(){L.forEach(Qm),Is(o.width,o.height,!0)}$o(xs,Go,ea);let Fo={};Fo.mousedown=Yi,Fo.mousemove=Ui,Fo.mouseup=Zi,Fo.dblclick=Xi,Fo.setSeries=(i,d,m,$)=>{let b=et.
match[2];m=b(o,d,m),m!=-1&&$n(m,$,!0,!1)},kt&&(St($c,v,Yi),St(Vr,v,Ui),St(gc,v,i=>{Kn(i),pl(!1)}),St(_c,v,td),St(bc,v,Xi),si.add(o),o.syncRect=pl);let Bl=o.hooks=e.hooks||{};function dt(i,d,m){Zs?ul.push(
[i,d,m]):i in Bl&&Bl[i].forEach($=>{$.call(null,o,d,m)})}(e.plugins||[]).forEach(i=>{for(let d in i.hooks)Bl[d]=(Bl[d]||[]).concat(i.hooks[d])});let ta=(i,d,m)=>m,et=nt({key:null,setSeries:!1,filters:{
pub:Pc,sub:Pc},scales:[O,y[1]?y[1].scale:null],match:[Ac,Ac,ta],values:[null,null]},j.sync);et.match.length==2&&et.match.push(ta),j.sync=et;let na=et.key,rr=Tu(na);function ml(i,d,m,$,b,w,x){et.filters.
pub(i,d,m,$,b,w,x)&&rr.pub(i,d,m,$,b,w,x)}rr.sub(o);function nd(i,d,m,$,b,w,x){et.filters.sub(i,d,m,$,b,w,x)&&Fo[i](null,d,m,$,b,w,x)}o.pub=nd;function od(){rr.unsub(o),si.delete(o),Vn.clear(),ei(xs,Go,
ea),f.remove(),ge?.remove(),dt("destroy")}o.destroy=od;function ir(){dt("init",e,t),Oi(t||e.data,!1),U[O]?Xs(O,U[O]):Ws(),Dl=Ae.show&&(Ae.width>0||Ae.height>0),Qn=Jt=!0,Is(e.width,e.height)}return y.forEach(
Pi),L.forEach(Rf),n?n instanceof HTMLElement?(n.appendChild(f),ir()):n(o,ir):ir(),o}ht.assign=nt;ht.fmtNum=di;ht.rangeNum=ks;ht.rangeLog=Ts;ht.rangeAsinh=ui;ht.orient=_o;ht.pxRatio=$e;ht.join=Ip;ht.fmtDate=
mi,ht.tzDate=Yp;ht.sync=Tu;{ht.addGap=Nm,ht.clipGaps=Ps;let e=ht.paths={points:Nu};e.linear=Ru,e.stepped=Dm,e.bars=qm,e.spline=Hm}var Hu=150,tl=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],nl=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function bo(e){let{title:t,times:n,lines:o,format:l,log:s}=e,
r=ke(null),c=ke(void 0),a=ke(e),[f,h]=Y(null);a.current=e,Ie(()=>{let p=r.current,_=new ht({...Km(()=>a.current,h),width:p.clientWidth,height:Hu},[[]],p);c.current=_;let v=new ResizeObserver(()=>_.setSize(
{width:p.clientWidth,height:Hu})),S=()=>_.redraw(!1,!0);return v.observe(p),addEventListener("theme",S),document.fonts.ready.then(S),()=>{v.disconnect(),removeEventListener("theme",S),_.destroy()}},[]),
Ie(()=>{let p=o.map(({values:_})=>s?_.map(v=>v===null?v:Math.max(v,tl[0])):_);c.current?.setData([n,...p])},[n]);let g=({values:p})=>(f===null?p.findLast(_=>_!==null):p[f])??null;return u`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?_t(n[f]):rs()}</div>
		</header>
		<div class="legend">
			${o.map(p=>u`
				<span class="key ${p.colour}">${p.label} <b>${l(g(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function Km(e,t){let{lines:n,log:o,tick:l}=e(),s={stroke:()=>nl("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(c,a,f)=>{let h=Math.min(tl.findLastIndex(p=>p<=(a??.01)),tl.length-2),g=tl.find((p,_)=>_>h&&p>=(f??1))??f;return[tl[Math.max(h,0)],g]}}:{
range:(c,a,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...s,size:26,space:70,grid:{show:!1},values:(c,a,f,h,g)=>a.map(p=>g>=86400||_l(p)==="00:00"?qa(p):_l(p))},{...s,size:60,space:28,grid:{stroke:()=>nl(
"line"),width:1},values:(c,a)=>a.map(f=>f===null?"":l(f)),...o&&{splits:(c,a,f,h)=>tl.filter(g=>g>=f&&g<=h),filter:(c,a)=>a}}],series:[{},...n.map(c=>({width:1.5,stroke:()=>nl(c.colour),dash:c.dashed?
[4,4]:void 0,fill:c.filled?()=>`${nl(c.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>nl(c.colour),filter:Ym}}))],hooks:{setCursor:[c=>t(c.cursor.idx??null)],draw:[c=>Zm(c,e().marks)]}}}function Ym(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,l)=>o!==null&&(n[l-1]??n[l+1]??null)===null?[l]:[])}function Zm(e,t){let{ctx:n,bbox:o}=e,l=ht.pxRatio;n.save(),n.strokeStyle=n.fillStyle=nl("muted"),
n.lineWidth=l,n.font=`${10*l}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*l,3*l]);let s=-1/0;for(let{at:r,kind:c}of t){let a=Math.min(Math.round(e.valToPos(r,"x",
!0)),o.left+o.width);if(!(a>=o.left))continue;n.beginPath(),n.moveTo(a,o.top),n.lineTo(a,o.top+o.height),n.stroke();let f=Math.max(a,o.left+14*l);f-s>40*l&&n.fillText(c,s=f,o.top)}n.restore()}var Iu=[["hour","Hour"],["day","Day"],["week","Week"]];function Cn(e){return Iu.some(([t])=>t===e.range)?e.range:"hour"}function Pn({range:e}){return u`<${Io} label="Time range" options=${Iu} param="range" value=${e} />`}
function ol(e,t){return Q(we("history",{range:e,...t}),e==="hour"?Ue*2:mt)}function Ls(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,l)=>o+l)*60/(n.length*e.step):null}var Xm=30;function yi(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Xm),0)}function Wu(e){let{from:t,step:n,pushed:o}=e,l=Sn()-(t+(o.length-1)*n),s=o.
length-+(l<30),r=yi(o,s),c=f=>(f??[]).slice(r,s),a=f=>c(f.map((h,g)=>h===null?h:h*60/(g===f.length-1?Math.min(l,n):n)));return{times:c(o).map((f,h)=>t+(r+h)*n),pushed:a(o),done:a(e.done),failed:a(e.failed),
postponed:a(e.postponed),waiting:c(e.waiting),wait_p50:c(e.wait_p50),wait_p95:c(e.wait_p95),run_p50:c(e.run_p50),run_p95:c(e.run_p95)}}function ll({history:e,backlog:t=!0}){let{data:n}=e,o=Wt(()=>n&&Wu(
n),[n]);if(!n||!o)return u`<div class="plots absent"><${ce} of=${e} /></div>`;if(!n.tracked)return u`<${K}>
			<${re} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let l={times:o.times,marks:n.marks,format:vt,tick:ro},s=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return u`<div class="plots">
		<${bo} key=${s.length} ...${l} title="Jobs a minute" lines=${s} />
		${t&&u`<${bo} ...${l} title="Backlog" lines=${r} />`}
	</div>`}function sl({history:{data:e}}){let t=Wt(()=>e&&Wu(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Ye,tick:Ye,log:!0},o=(l,s)=>[{label:"p95",colour:"faint",values:s},
{label:"p50",colour:"accent",values:l}];return u`<div class="plots">
		<${bo} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${bo} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var vi=["concurrency","rate","group_concurrency","group_rate"],ju=e=>e.endsWith("rate");function Bu(e,t){let n=e[t];return n?typeof n=="string"?n:`${I(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function zu({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,l=vi.filter(c=>t[c]||n[c]);if(l.length===0&&!o)return null;let s=l.map(c=>[kl(c),u`<div class="limit">
		<b>${Bu(t,c)}</b>
		${t[c]!==n[c]&&u`<span class="muted">in place of ${Bu(n,c)}</span>`}
		${e.waits_for===c&&u`<${Ze} tone="accent">Reached<//>`}
	</div>`]);return u`<${K} title="Limits" aside="for the whole cluster">
		<${cn} rows=${s} />
		${o&&u`<footer>
			<span>The override ends <${tt} at=${o} /></span>
			<${bt} verb="End override" act=${async()=>(await Le("DELETE",he("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Vu({queue:{queue:e,limits:t,configured_limits:n}}){let o=async s=>{let r=vi.filter(a=>s[a]!=="").map(a=>[a,ju(a)?s[a].replace(/^0$/,""):Number(s[a])]),c=Number(s.for);return await Le("\
POST",he("queues",e,"limits"),{for:c,...Object.fromEntries(r)}),`The limits of ${e} are changed for ${xt(c)}.`},l=vi.map(s=>u`<${Wr} label=${kl(s)}>
		<input name=${s} autocomplete="off" placeholder=${n[s]||"no limit"}
			...${ju(s)?{}:{type:"number",min:0}}
			defaultValue=${t[s]===n[s]?"":String(t[s]||0)} />
	<//>`);return u`<${Sl} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${l}</div>
		<${Ml} />
	<//>`}function Uu({queue:e}){return u`<${Sl} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await Le("POST",he("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${xt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Ml} />
	<//>`}function Gu({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&u`<span class="muted">resumes <${tt} at=${o} /></span>`}function Rs({pending:e,delayed:t,reserved:n,failed:o,completed:l}){return{ready:e,delayed:t,reserved:n,failed:o,completed:l}}function Ju({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Wo(
e),l=Q(we("queues",{match:e.match,order:n,limit:wt,offset:o||""}),Ve),s=Q("history/queues?range=hour",mt),{data:r}=l,c=[["load","Fullest"],["name","A to Z"]],a=e.match?u`<${re} title="No queue has such a name">Try a shorter part of it.<//>`:
u`<${xi} />`;return u`<${de} title="Queues">
			<${Zt} label="Find a queue" value=${e.match} />
			<${Io} label="Order" param="order" value=${n} options=${c} />
		<//>
		<${K}>
			${!r&&u`<${ce} of=${l} />`}
			${r?.total===0&&a}
			${!!r?.total&&u`
				<${ki} queues=${r.queues} unserved=${t.unserved} hour=${s.data} />
				<${jo} from=${o} total=${r.total} />
			`}
		<//>`}function xi(){return u`<${re} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Ds({queue:e,unserved:t}){if(e.paused)return u`<${Ze} tone="warn">Paused<//>`;if(t.includes(e.queue))return u`<${Ze} tone="bad">No worker<//>`;if(e.held_until)return u`<${Ze} tone="warn">Held<//>`;
let n=e.waits_for;return n&&u`<span class="badge accent" title="Its jobs wait for ${In(n)}">
		${ms(n)}
	</span>`}var Qu=e=>e.paused||!!e.held_until;function ki({queues:e,unserved:t,hour:n,brief:o}){let l=new Map(n?.rows.map(a=>[a.queue,a])),s=(a,f,h)=>({title:a,style:`number w6 ${h}`,cell:g=>u`<${Mn} n=${Rs(
g)[f]} href=${A("jobs",{queue:g.queue,state:f})}
			label="${a.toLowerCase()} in ${g.queue}" tone=${f==="failed"?"bad":void 0} />`}),r=a=>{let f=l.get(a.queue);return f&&n?.seconds?vt(f.done*60/n.seconds):je},c=[{title:"Queue",cell:a=>u`<div class="with-badge">
				<a class="row" href=${A("queue",{name:a.queue})}>${a.queue}</a>
				<${Ds} queue=${a} unserved=${t} />
			</div>`},s("Ready","ready",""),!o&&s("Delayed","delayed","medium"),!o&&s("Running","reserved","medium"),s("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:a=>a.waiting_since?
jt(a.waiting_since):u`<span class="faint">${je}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:a=>Ye(l.get(a.queue)?.run_p95??null)},
!o&&Ke()&&{title:"Actions",style:"buttons w7 medium",cell:a=>u`<${yl} kind="queues" name=${a.queue} paused=${Qu(a)} style="small" />`}];return u`<${Xe} label="Queues" columns=${c} rows=${e}
		id=${a=>a.queue} />`}function Ku({params:e,overview:t}){let{name:n=""}=e,o=Q(he("queues",n),Ve),l=Cn(e),s=ol(l,{queue:n}),r=Wn({queue:n}),{data:c}=o,a=c&&u`
		<${Ds} queue=${c} unserved=${t.unserved} /><${Gu} queue=${c} />
	`,f=u`<${de} title=${n} above=${["Queues",A("queues")]} badge=${a}>
		${c&&u`
			<${yl} kind="queues" name=${n} paused=${Qu(c)} />
			${t.limits&&u`<${Uu} queue=${n} /><${Vu} queue=${c} />`}
			<${Pn} range=${l} />
		`}
	<//>`;if(!c)return u`${f}<${ce} of=${o} />`;let h=p=>({value:I(Rs(c)[p]),href:A("jobs",{queue:n,state:p})}),g=c.waits_for?/pause|hold/.test(c.waits_for)?"a resume":"a limit":"a process";return u`${f}
		<div class="figures">
			<${Se} label="Ready" ...${h("ready")} note="wait for ${g}" />
			<${Se} label="Oldest wait" value=${c.waiting_since?jt(c.waiting_since):je}
				note="of those" />
			<${Se} label="Delayed" ...${h("delayed")} note="are not due yet" />
			<${Se} label="Running" ...${h("reserved")} note="now" />
			<${Se} label="Failed" ...${h("failed")} note="wait for you"
				tone=${c.failed?"bad":void 0} />
			<${Se} label="Completed" ...${h("completed")} note="are kept" />
		</div>
		<div class="restraints"><${zu} queue=${c} /><${dc} queue=${c} /></div>
		<${ll} history=${s} />
		<${sl} history=${s} />
		<${jn} polled=${r} filter=${{queue:n}} />`}var qs=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Yu(e,t){let n=we("jobs",e),[o,l]=Y(qs(n)),s=ke(o),r=ke(new AbortController),c=h=>l(s.current=h);async function a(h,g){
r.current.abort();let{signal:p}=r.current=new AbortController;for(let _=h;_.searching;){try{let v=Math.min(g-_.jobs.length,4*wt),S=await Fn(we("jobs",{...e,limit:v,cursor:_.cursor??""}),p),C=new Set(_.
jobs.map(y=>y.id)),P=[..._.jobs,...S.jobs.filter(y=>!C.has(y.id))];_={of:n,jobs:P,scanned:_.scanned+S.scanned,total:S.total,cursor:S.next_cursor,requests:_.requests+1,searching:S.next_cursor!==null&&P.
length<g}}catch(v){_={...s.current,searching:!1,problem:st(v)}}if(p.aborted)return;c(_)}}Ie(()=>{c(qs(n));let h=Cr(async(g,p)=>{let{jobs:_,requests:v,searching:S,cursor:C,problem:P}=s.current,y=v<=1&&
!S&&(C===null||_.length>=wt||!!P),L=Math.max(_.length,bl().rows??0,wt);(p||y&&!as(t.current))&&await a(qs(n),L)},Ve*1.5);return()=>{h(),r.current.abort()}},[n]);let f=o.of===n?o:qs(n);return Pr(f.searching&&
f.requests===0),{...f,more(){c({...f,searching:!0,problem:void 0}),is({rows:f.jobs.length+wt}),a(s.current,f.jobs.length+wt)},stop(){r.current.abort(),c({...s.current,searching:!1})}}}var Xu={q:"Anywhere",id:"Id",name:"Name",tag:"Tag",group:"Group",text:"Payload",error:"Error"},Zu={...Xu,q:"Search",queue:"Queue",reason:"Reason",unnamed:"Name"};function ef({params:e,overview:t}){let n=Object.
fromEntries(Object.entries(e).filter(([R,H])=>H&&(R==="state"||Object.hasOwn(Zu,R)))),{queue:o,state:l,reason:s,name:r,unnamed:c,group:a}=n,f=Object.keys(n).filter(R=>R!=="queue"&&R!=="state"),{data:h}=Q(
o?he("queues",o):"",Ve),g=o?h?.queue===o&&Rs(h):t.jobs,p=l==="failed"&&f.every(R=>R==="name"||R==="unnamed"),_=Wn(p||s?{queue:o,name:r,unnamed:c}:void 0),v=ke(null),S=Yu(n,v),C=_.data?.reasons.find(({
key:R})=>R===s)?.reason??S.jobs[0]?.reason??"",P={...n,reason:Hn(C)||"as chosen",unnamed:"none"},y=Object.entries(Zu).filter(([R])=>n[R]).map(([R,H])=>({key:R,label:H,value:P[R]})),L=[["State",io[l]],
["Queue",!o&&"all"],...y.map(({label:R,value:H})=>[R,H])],T=o&&h&&u`<${Ds} queue=${h} unserved=${t.unserved} />`,G=f.length===0&&g,O=S.jobs.some(R=>R.waits_for==="group_hold");return u`<${de} title="Jobs" above=${o&&
[o,A("queue",{name:o})]} badge=${T}>
			${o&&a&&t.limits&&u`<${Br} queue=${o} group=${a} held=${O} />`}
			<${uc} filter=${n} described=${L} />
		<//>
		<${eh} queue=${o} />
		${y.length>0&&u`<div class="chips">
			${y.map(({key:R,label:H,value:ee})=>u`<a class="chip" href=${We({[R]:""})} title=${ee}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${H}</span>
				<bdi>${ee}</bdi>
				<${Rt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${We({state:"",reason:""})} aria-current=${!l}>
				All <span>${G&&I(Object.values(G).reduce((R,H)=>R+H))}</span>
			</a>
			${Object.entries(io).map(([R,H])=>u`
				<a aria-current=${R===l} href=${We({state:R,reason:R==="failed"?s:""})}>
					${H} <span>${G&&I(G[R])}</span>
				</a>
			`)}
		</nav>
		${p&&(_.data?.reasons.length??0)>1&&u`
			<${jn} polled=${_} filter=${n} most=${4} />
		`}
		<div ref=${v}><${nh} results=${S} state=${l} narrowed=${f.length>0} /></div>`}function eh({queue:e=""}){let[t,n]=Y(e),[o,l]=Y(!1);Nt(()=>n(e),[e]);let s=Q(o?we("queues",{match:t.trim(),order:"load",
limit:20}):"",mt);function r(c){c.preventDefault();let{field:a,words:f}=c.target;ls(We({queue:t.trim(),...f.value.trim()&&{[a.value]:f.value.trim()}})),f.value=""}return u`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Search by id, name, tag, payload or error" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Xu).map(([c,a])=>u`<option value=${c}>${a}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${c=>n(c.currentTarget.value)}
			onFocus=${()=>l(!0)} onBlur=${()=>l(!1)} />
		<datalist id="queues">${s.data?.queues.map(c=>u`<option value=${c.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var th=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function nh({results:e,state:t="",narrowed:n}){let{jobs:o,searching:l,
cursor:s,scanned:r,total:c,requests:a,problem:f}=e,h=[{title:"Job",cell:_=>u`<${oh} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>u`<a class="quiet" href=${We({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>zo(_)?`${_.attempts}/${zo(_)}`:_.attempts},{title:th.get(t)??"When",style:"number w7 muted",cell:_=>u`<${tt} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},Ke()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>u`<${$s} job=${_} inRow />`}],g=a>0&&s!==null,p=n?`${oe(o.length,"job")} found in ${I(r)} of ${I(Math.
max(c,r))}`:`${I(o.length)} of ${I(c)}`;return u`<${K}>
		${f&&(st(f).status===404?u`<${re} title="No queue has this name">
				Look in <a href=${We({queue:""})}>all queues</a>, or see <a href=${A("queues")}>their names</a>.
			<//>`:u`<${_e} tone="bad">${ye(f.message)}<//>`)}
		${n&&g&&u`<div class="searching" role="status">
			<span>${l?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(r/(c||1),1)}></progress>
			<button class="small" onClick=${l?e.stop:e.more}>
				${l?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&u`
			<${Xe} label="Jobs" columns=${h} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?p:oe(o.length,"job")}</span>
				${g&&u`
					<button aria-disabled=${l} onClick=${()=>l||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${a===0&&!f&&u`<div class="loading"></div>`}
		${o.length===0&&s===null&&u`<${sh} state=${t} narrowed=${n} />`}
	<//>`}function oh({job:e,withState:t}){let n=Wt(()=>oc(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${In(e.waits_for)}`;return u`<div class="with-badge">
			<a class="row" href=${Lt(e)}>${e.name?u`<${an} name=${e.name} />`:e.id}</a>
			${t&&u`<${Ze} tone=${hs[e.state]}>${io[e.state]}<//>`}
			${e.stopping&&u`<${Ze} tone="warn">Stopping<//>`}
		</div>
		${n&&u`<p class="arguments">${n}</p>`}
		${(e.group||o)&&u`<p class="grouped muted">
			${e.group&&u`<a class="tag" href=${We({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&u`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${Hn(e.reason)}</p>
		`}`}var lh=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function sh({state:e,narrowed:t}){if(t)return u`<${re} title="No job matches">
			${e?u`Remove a filter, or <a href=${We({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=lh.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return u`<${re} title=${n}>${o}<//>`}function nf({params:{prefix:e,from:t},overview:n}){return n.locks?u`<${de} title="Locks"><${Zt} label="Name begins with" param="prefix" value=${e} /><//>
		<${rh} />
		<${ih} prefix=${e} from=${t} />`:u`<${de} title="Locks" />
			<${K}>
				<${re} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${A("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var tf=.9;function rh(){let{data:e}=Q("kv",Ve);if(!e)return u`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:l,totals:s}=e,r=Object.entries({locks:t,values:n}).map(
([a,f])=>({name:a,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${rn(f.bytes)} of ${rn(o.bytes)}`})),c=`of at most ${ro(o.keys)}`;return u`${r.map(({name:a,share:f})=>f>=tf&&u`<${_e} tone="warn">
			<b>The space for ${a} is ${Mr(f)} full.</b> Nothing is evicted: what does not fit is refused.
		<//>`)}
		<div class="figures">
			<${Se} label="Locks held" value=${I(t.keys)} note=${c} />
			<${Se} label="Waiters" value=${I(l)} note="on this node" />
			<${Se} label="Locks taken" value=${I(s.acquired)}
				note="so far; ${ro(s.forced)} freed by force" />
			<${Se} label="Values" value=${I(n.keys)} note=${c} />
			${r.map(({name:a,share:f,note:h})=>u`<${Se} label="Used by ${a}" value=${Mr(f)}
				note=${h} tone=${f>=tf?"warn":void 0} />`)}
		</div>`}function ih({prefix:e,from:t}){let n=Q(we("locks",{prefix:e,cursor:t,limit:wt}),Ve),o=Bo();if(!n.data)return u`<${K}><${ce} of=${n} /><//>`;let{locks:l,cursor:s,now:r}=n.data,c=[{title:"Lock",
style:"lock",cell:({name:a})=>u`<${uh} name=${a} />`},{title:"Holder",style:"holder",cell:({origin:a,node:f,owner:h})=>u`<${fh} origin=${a} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(f)}</bdi> as <bdi>${h}</bdi></p>`},Si("Held for","w7",({since:a})=>u`
			<time datetime=${a} title="Since ${_t(ze(a))}">${jt(a)}</time>
		`),Si("Expires","w9",a=>u`<${dh} lock=${a} at=${r} />`),Si("Fence","w8 muted",({fence:a})=>u`<span title="Fencing number ${a}">${a}</span>`),Ke()&&{title:"Actions",style:"buttons w6",cell:a=>u`<${ph} lock=${a} />`}];
return u`<div class="locks"><${K}>
		${l.length===0?u`<${ah} prefix=${e} paged=${!!(t||s)} />`:u`<${Xe} label="Locks" columns=${c} rows=${l}
				id=${a=>a.name} />`}
		${(t||s)&&u`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&u`<a class="button" href=${We({from:""})}>First</a>`}
				${s&&u`<a class="button" href=${We({from:s})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Si(e,t,n){return{title:e,style:`number ${t}`,cell:o=>u`<p class="repeated">${e}</p>${n(o)}`}}function ah({prefix:e,paged:t}){return t?u`<${re} title="No lock on this page">Those that were here have ended.<//>`:
e?u`<${re} title="No lock has a name that begins so">
			Capitals count, and Laravel's names begin with the prefix of its cache.
			See <a href=${We({prefix:""})}>all locks</a>.
		<//>`:u`<${re} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var ch=[["laravel_unique_job:","Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function uh({name:e}){let[t,n]=ch.find(([l])=>e.includes(
l))??[];if(!t)return u`<bdi>${Fs(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return u`<bdi><span class="muted">${Fs(o)}</span>${Fs(e.slice(o.length))}</bdi>
		<a class="tag" href=${We({prefix:o,from:""})}>${n}</a>`}function Fs(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>u`${t}<wbr />`)}function fh({origin:e}){if(!e)return u`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,l=t==="job"?Lt(e):t==="schedule"&&A("schedule",{name:n}),s=u`<${an} name=${n||o} />`;return u`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${l?u`<a href=${l}>${s}</a>`:s}
	</div>`}function dh({lock:{expires_in:e,tied:t},at:n}){let o=ze(n)+(e??0),l=o-Sn()<1?"now":`in ${xt(o-Sn())}`;return u`${e===null?"never":u`<span title=${_t(o)}>${l}</span>`}
		${t&&u`<p class="muted">ends with attempt</p>`}`}function ph({lock:{name:e,owner:t,fence:n}}){let o=async()=>{let s=await Le("POST","locks/force-release",{name:e,fence:n});return s.ok?{text:"Release\
d the lock."}:s.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},l=u`<b><bdi>${Fs(e)}</bdi></b> is held by <bdi>${t}</bdi>, who is neither stopped nor
		told. Another can take the lock at once, so the work that it guards may run twice at the same time.`;return u`<${bt} verb="Release" of=${e} style="small" act=${o} ask=${["Release this lock?",l]} />`}var mh=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],of=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},lf=e=>Q(we("history/names",{range:e}),Ue*2),sf=(e,t)=>t?vt(e.done*60/t):
je,rf=({done:e,failed:t})=>t?`${vt(Math.round(t*1e3/(e+t))/10)}%`:je;function af({params:e,overview:t}){let n=Cn(e),o=lf(n),l=mh.find(_=>_===e.order)??"done",s=Wo(e),{rows:r=[],other:c=null,seconds:a=0}=o.
data??{},f=r.filter(_=>fs(_.name||_.queue,e.match)).sort((_,v)=>(v[l]??-1)-(_[l]??-1));c&&!e.match&&f.push(c);let h=(_,v,S)=>({title:_,order:v,style:`number w7 ${S}`,cell:C=>Ye(C[v])}),g=[{title:"Name",
cell:_=>_===c?u`<span class="muted">All others</span>`:u`<a class="row"
						href=${A("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?u`<${an} name=${_.name} />`:u`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>I(_.done)},{title:"A minute",style:"number w6 large",cell:_=>sf(_,a)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===c?I(_.
failed):u`<${Mn} n=${_.failed} tone="bad" label="failed"
					href=${A("jobs",{state:"failed",...of(_)})} />`},{title:"Share",style:"number w5 large muted",cell:rf},h("Wait p50","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Run p50","run_p50","me\
dium"),h("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return u`<${de} title="Names">
			<${Zt} label="Find a name" value=${e.match} />
			<${Pn} range=${n} />
		<//>
		${!t.names&&u`<${_e} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${K}>
			${!o.data&&u`<${ce} of=${o} />`}
			${o.data&&f.length===0&&u`<${re} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&u`
				<${Xe} label="Names" columns=${g} order=${l} rows=${f.slice(s,s+wt)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${jo} from=${s} total=${f.length} />
			`}
		<//>`}function cf({params:e}){let{name:t="",queue:n=""}=e,o=of(e),l=Cn(e),s=ol(l,o),r=Wn(o),{data:c}=lf(l),a=c?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=["Names",A("names",{range:e.range})];return u`<${de} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${A("jobs",o)}>Show its jobs</a>
			<${Pn} range=${l} />
		<//>
		<div class="figures">
			<${Se} label="Done" value=${a?I(a.done):je}
				note="${a&&c?sf(a,c.seconds):0} a minute"
				href=${A("jobs",{state:"completed",...o})} />
			<${Se} label="Failed" value=${a?I(a.failed):je}
				note=${a?.failed?`${rf(a)} of those that ended`:`in the last ${l}`}
				tone=${a?.failed?"bad":void 0} href=${A("jobs",{state:"failed",...o})} />
			<${Se} label="Wait p50" value=${Ye(a?.wait_p50??null)} note="half start sooner" />
			<${Se} label="Wait p95" value=${Ye(a?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Se} label="Run p50" value=${Ye(a?.run_p50??null)} note="half are quicker" />
			<${Se} label="Run p95" value=${Ye(a?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${ll} history=${s} backlog=${!1} />
		<${sl} history=${s} />
		<${jn} polled=${r} filter=${o} />`}var hh=4;function ff({overview:e}){let t=Q("doctor",mt),n=Q("notices",mt),[o,l]=Y(!1),s=gh(e,n.data?.open??[],t.data?.findings??[]),r=s.filter(({tone:v})=>v!=="calm"),c=Math.min(Math.max(r.length,2),hh),
a=r[0]?.tone??"good",f=r.length?`${oe(r.length,"thing needs","things need")} attention`:"All is well",h=oe(e.nodes.total,"node"),g=oe(e.queues.total,"queue"),p=oe(e.processes.total,"worker process","w\
orker processes"),_=(o?s:s.slice(0,c)).map(({tone:v,text:S,advice:C,href:P})=>u`<li class=${v}>
		<p>${P?u`<a href=${P}>${S}</a>`:u`<b>${S}</b>`} <span class="muted">${C}</span></p>
	</li>`);return u`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${Rt} name=${a} />${f}</h2>
			<div class="aside">${h} · ${g} · ${p}</div>
		</header>
		${s.length>0&&u`<ul>${_}</ul>`}
		${s.length>c&&u`<footer>
			<button class="link" onClick=${()=>l(!o)}>
				${o?"Show fewer":$h(r.length-c,s.length-Math.max(r.length,c))}
			</button>
		</footer>`}
	</section>`}function $h(e,t){return`Show ${[e>0&&`${e} more`,t>0&&oe(t,"hint")].filter(Boolean).join(", and ")}`}function gh(e,t,n){let o=[..._h(e),...bh(e,t),...wh(e.notes,n)],l=["bad","warn","calm"];
return o.sort((s,r)=>l.indexOf(s.tone)-l.indexOf(r.tone))}function*_h({nodes:e,ready:t,reason:n,names:o}){let l=A("cluster");e.leader?t||(yield{tone:"bad",href:l,text:"This node is not ready.",advice:ye(
n)}):yield{tone:"bad",href:l,text:"The cluster has no leader.",advice:"Nothing can change until most of its voters are up."};let s=e.leader?"The others go on without it. Start it again, or replace it.":
"Start it again.";for(let r of e.down)yield{tone:"bad",href:l,text:`Node ${r} is down.`,advice:s};for(let r of o?e.silent:[])yield{tone:"warn",href:l,text:`Node ${r} does not answer.`,advice:"It may h\
ang, or be overloaded."}}function*bh({unserved:e,schedules:t,queues:n,jobs:o},l){for(let s of e)yield{tone:"warn",href:A("queue",{name:s}),text:`No worker takes the jobs of ${s}.`,advice:"Add the queu\
e to a [[worker]], and reload the configuration."};for(let s of t.failing)yield{tone:"warn",href:A("schedule",{name:s}),text:`The schedule ${s} is failing.`,advice:"Its runs show why."};for(let s of t.
paused_names)yield{tone:"warn",href:A("schedule",{name:s}),text:`The schedule ${s} is paused.`,advice:"Its slots get no job until you resume it."};for(let{kind:s,subject:r,text:c}of l){let a={tone:"wa\
rn",text:ye(c)};if(s==="wait"&&!e.includes(r)){let f=n.limited.find(({queue:h})=>h===r);yield{...a,href:A(r?"queue":"queues",{name:r}),advice:f?`Its jobs wait for ${In(f.waits_for)}, so more processes\
 would not help.`:"Give its worker more processes, or look for slow jobs."}}else if(s==="failures")yield{...a,href:A("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, then retry them.":
"None of them is left."};else if(s==="schedule_missed"){let f=A(r?"schedule":"schedules",{name:r});yield{...a,href:f,advice:"Back-fill it, if that work is still needed."}}}if(o.failed>0){let s=`${oe(o.
failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:A("jobs",{state:"failed"}),text:s,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[s]=n.paused;yield{tone:"\
calm",href:A("queue",{name:s}),text:`The queue ${s} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let s=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":
".");yield{tone:"calm",href:A("queues"),text:`${oe(n.paused_total,"queue")} are paused:`,advice:s}}}var uf=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;function*wh(e,t){for(let{
check:n,level:o,text:l,advice:s}of t)if(!(o==="ok"||/^queues?\b/.test(n))&&!(uf.test(l)||s==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:ye(l),advice:ye(s)};else{
let r=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${l}. ${ye(s)}`}}for(let n of e.filter(o=>!uf.test(o))){let[,o=n,l=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??
[];t.some(s=>s.text.startsWith(o)&&s.text!==n)||(yield{tone:"warn",text:ye(o),advice:ye(l)})}}function df({params:e,overview:t}){let n=Cn(e),o=ol(n),l=Q(n==="hour"?"":"history?range=hour",Ve*5),s=o.data?.step===10?o.data:l.data,r=Q("queues?order=load&limit=6",Ve*2),c=Wn({}),{jobs:a,oldest:f,processes:h}=t;
return u`<${de} title="Overview"><${Pn} range=${n} /><//>
		<${ff} overview=${t} />
		<div class="figures">
			<${Se} label="In" value=${vt(Ls(s,"pushed"))}
				note="jobs a minute" href=${A("names")} />
			<${Se} label="Done" value=${vt(Ls(s,"done"))}
				note="jobs a minute" href=${A("jobs",{state:"completed"})} />
			<${Se} label="Ready" value=${I(a.ready)}
				note="and ${I(a.delayed)} delayed" href=${A("jobs",{state:"ready"})} />
			<${Se} label="Oldest wait" value=${f?jt(f.since):je}
				note=${f?`in ${f.queue}`:a.ready?"all are paused or parked":"no job waits"}
				href=${f?A("queue",{name:f.queue}):A("queues")} />
			<${Se} label="Running" value=${I(a.reserved)}
				note="on ${oe(h.total,"process","processes")}" href=${A("workers")} />
			<${Se} label="Failed" value=${I(a.failed)} tone=${a.failed?"bad":void 0}
				note="${vt(Ls(s,"failed"))} more a minute" href=${A("jobs",{state:"failed"})} />
		</div>
		<${ll} history=${o} />
		<div class="halves">
			<${jn} polled=${c} />
			<${K} title="Fullest queues" aside=${u`<a href=${A("queues")}>All queues</a>`}>
				${!r.data&&u`<${ce} of=${r} />`}
				${r.data?.total===0&&u`<${xi} />`}
				${!!r.data?.total&&u`
					<${ki} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${sl} history=${o} />`}function pf({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=Q(t?he("schedules",e,"missed"):"",Ue),[l,s]=[o?.slots[0],o?.slots.at(-1)];if(!o||!l||!s)return null;let r=oe(o.slots.length,
"slot"),c=l===s?`of ${_t(ze(l))}`:`from ${_t(ze(l))} to ${_t(ze(s))}`,a=async()=>{let{ids:g}=await Le("POST",we(he("schedules",e,"backfill-missed"),{from:l,to:s}));return{text:`Pushed ${oe(g.length,"j\
ob")} of ${e}.`}},f=[`Back-fill ${r} of ${e}?`,`Each slot ${c} gets a job, the oldest first.`],h=u`<${bt} verb="Back-fill ${r}" act=${a} ask=${f} decline="Cancel" style="primary" />`;return u`<${K} title="Missed slots" aside=${Ke()&&
h}>
		<p class="inside">
			${o.more?"The first ":""}${r} ${c} got no job: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var mf=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function hf({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Mi=e=>!!(e.failing_since||e.refused||e.uncomputable);function $f({
schedule:e}){return e.paused?u`<${Ze} tone="warn">Paused<//>`:Mi(e)&&u`<${Ze} tone="bad">Failing<//>`}function gf({schedule:{name:e,queue:t,paused:n},style:o}){return u`<${bt} verb="Run now" of=${e} act=${async()=>{
let{id:s}=await Le("POST",he("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:Lt({queue:t,id:s})}}} style=${o??"primary"} />
		<${yl} kind="schedules" name=${e} paused=${n} style=${o} />`}function _f({upcoming:e,name:t}){let n=e?.schedules.find(s=>s.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${oe(n.count,
"run")} in the next 24 hours`,l=[...n.quarters].map((s,r)=>s==="1"?`M${r} 0h1v1h-1z`:"").join("");return u`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${l} />
	</svg>`}function bf({upcoming:e}){let t=e?[32,64].map(n=>`${_l(e.from+n*e.step)} ${rs()}`):[];return u`<span class="hours">${["Now",...t,"+24 h"].map(n=>u`<span>${n}</span>`)}</span>`}function wf({params:e}){
let t=Q("schedules",Ue),n=Q("schedules/upcoming",mt*4),o=Wo(e),l=(t.data?.schedules??[]).filter(a=>fs(a.name,e.match)).sort((a,f)=>Number(Mi(f)||f.paused)-Number(Mi(a)||a.paused)),r=[{title:"Schedule",
cell:a=>u`<div class="with-badge">
					<a class="row" href=${A("schedule",{name:a.name})}>${a.name}</a>
					<${$f} schedule=${a} />
				</div>
				<p class="arguments">${hf(a)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:a})=>{let[f,h]=mf.get(a?.outcome??"")??[je,"faint"];return u`<span class=${h}>${f}</span>
			${a&&u`<p class="muted"><${tt} at=${a.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:a=>u`<${tt} at=${a.next_at} />`},{title:u`<${bf} upcoming=${n.data} />`,style:"quarter medium",cell:a=>u`<${_f} upcoming=${n.
data} name=${a.name} />`},Ke()&&{title:"Actions",style:"buttons w11 medium",cell:a=>u`<${gf} schedule=${a} style="small" />`}],c=e.match?"No schedule has such a name":"No schedules yet";return u`<${de} title="Schedules"><${Zt} label="Find a schedule" value=${e.
match} /><//>
		<${K}>
			${!t.data&&u`<${ce} of=${t} />`}
			${t.data&&l.length===0&&u`<${re} title=${c}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${l.length>0&&u`
				<${Xe} label="Schedules" columns=${r} rows=${l.slice(o,o+wt)}
					id=${a=>a.name} />
				<${jo} from=${o} total=${l.length} />
			`}
		<//>`}function yf({params:{name:e=""}}){let t=Q("schedules",Ue),n=Q(he("schedules",e,"history"),Ve*2),o=Q(`${he("schedules",e,"next")}?limit=5`,Ue),l=Q("schedules/upcoming",mt*4),s=Bo(),r=t.data?.schedules.
find(p=>p.name===e),c=r&&u`<${$f} schedule=${r} />`,a=u`<${de} title=${e} above=${["Schedules",A("schedules")]} badge=${c}>
		${r&&u`<${gf} schedule=${r} />`}
	<//>`;if(!r)return u`${a}<${ce} of=${t.data?n:t} />`;let f=n.data?.runs,h=[["Rule",u`<code>${hf(r)}</code>`],["Queue",u`<a href=${A("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",I(r.fired)],["Fa\
iled",r.failed>0&&I(r.failed)],["Failing since",r.failing_since&&_t(ze(r.failing_since))],["Skipped",r.skipped>0&&`${I(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${I(r.missed)}\
, the last ${ss(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(p=>[_t(ze(p)),u`<${tt} at=${p} />`])??[];return u`${a}
		${(r.refused||r.uncomputable)&&u`<${_e} tone="bad">${ye(r.refused||r.uncomputable)}<//>`}
		${r.paused&&u`<${_e} tone="warn"><b>This schedule is paused.</b> Its slots get no job.<//>`}
		<${pf} schedule=${r} />
		<div class="job">
			<${K} title="Runs">
				${!f&&u`<${ce} of=${n} />`}
				${f?.length===0&&u`<${re} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&u`<ol class="timeline">
					${f.map((p,_)=>u`
						<${yh} key=${p.job} run=${p} queue=${r.queue} nameOf=${s} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${K} title="Details"><${cn} rows=${h} /><//>
				<${K} title="The next 24 hours">
					<div class="inside">
						<${_f} upcoming=${l.data} name=${e} />
						<${bf} upcoming=${l.data} />
					</div>
					<${cn} rows=${g} />
					${o.data?.next.length===0&&u`<${re} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function yh({run:e,queue:t,open:n,nameOf:o}){let[l,s]=mf.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,c=[e.ended_at&&`after ${Ye(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return u`<li class="event-${s}">
		<header>
			<h3>
				<a class="row" href=${Lt({queue:t,id:e.job})}>${l}</a>${" "}
				<span class="muted">${c.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&u`<span class="muted">${_t(ze(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&u`<${gs} text=${e.reason||e.cut_off} open=${n} />`}
		<${Ir} text=${e.output} open=${n} />
	</li>`}var Ti=`pogod wanted ${location.pathname}`,vh=10*6e4;function xh(e){ao(t=>t.setItem(Ti,`${Date.now()} ${e}`))}function kh(){let[,e,t=""]=/^(\d+) (.*)$/.exec(ao(n=>n.getItem(Ti))??"")??[];return ao(n=>n.
removeItem(Ti)),Date.now()-Number(e)<vh?t:""}function vf({address:{view:e,params:t},onDone:n}){let[o,l]=Y({busy:!1,refusal:""});async function s(c){l({busy:!0,refusal:""});try{await Oa(c),await n();let a=kh();
e==="sign-in"&&so(t.view?`#/${t.view}`:a||A(""))}catch(a){l({busy:!1,refusal:ye(st(a).message)})}}Ie(()=>{e!=="sign-in"&&xh(A(e,t))},[e,t]),Ie(()=>{e!=="sign-in"||!t.code||(so(A("sign-in",{view:t.view})),
s({code:t.code}))},[t.code]);function r(c){c.preventDefault();let a=new FormData(c.target).get("token");o.busy||s({token:String(a).trim()})}return u`<main class="alone" aria-busy=${o.busy}>
		<img src=${Nr} alt="" width="36" height="36" />
		<${de} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&u`<${_e} tone="bad">${o.refusal}<//>`}</div>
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
		${os()&&!o.busy&&u`<p><a href=${A("")}>Go on as ${Ne.name}</a></p>`}
	</main>`}var rl=e=>e.max_processes>e.processes;function xf(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(rl):[]}function kf({scaling:e,range:t}){let n=Q(we("history/processes",{range:t}),t==="hour"?Ue*2:mt),{data:o}=n;return o?u`<div class="plots">
		${e.map(l=>u`<${Sh} key=${l.host} of=${l} history=${o} />`)}
	</div>`:u`<div class="plots absent"><${ce} of=${n} /></div>`}function Sh({of:{host:e,title:t,processes:n,max_processes:o},history:l}){let s=Wt(()=>{let c=l.hosts.find(({name:g})=>g===e);if(!c)return;
let a=yi(c.processes,c.processes.length),f=c.processes.map((g,p)=>l.from+p*l.step).slice(a),h=[{label:"Processes",colour:"accent",values:c.processes.slice(a),filled:!0},{label:"Busy",colour:"good",values:c.
busy.slice(a)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:h}},[l,n,o]),r=c=>Number.isInteger(c)?String(
c):"";return s&&u`<${bo} ...${s} title=${t} marks=${l.marks} format=${vt} tick=${r} />`}function Sf({params:e}){let t=Q("nodes",Ve),n=t.data?.nodes,o=xf(n?.find(s=>s.self)?.report),l=Cn(e);return u`<${de} title="Workers">${o.length>0&&u`<${Pn} range=${l} />`}<//>
		${!n&&u`<${ce} of=${t} />`}
		${n?.map(s=>u`
			${n.length>1&&u`<h2 class="part">${vl(s)}</h2>`}
			${s.self&&o.length>0&&u`<${kf} scaling=${o} range=${l} />`}
			<${Mh} key=${s.id} node=${s} />
		`)}`}function Mh({node:e}){let{report:t}=e;if(!t)return u`<${_e} tone=${e.up?"warn":"bad"}>
			${e.up?ye(e.error):`Node ${vl(e)} is down.`}
		<//>`;let n=t.workers.filter(l=>l.processes>0),o=t.workers.filter(l=>l.processes===0).flatMap(l=>l.list);return u`
		${n.length===0&&u`<${K}>
			<${re} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(l=>u`<${Eh} key=${l.name} worker=${l} />`)}
		</div>
		<${Ph} report=${t} />
		${o.length>0&&u`<${K} title="Runs of schedules, and processes from outside">
			<${Mf} label="Other processes" list=${o} />
		<//>`}
	`}var Th=new Map([["waiting","Free"],["starting","Starting"],["draining","Finishing"],["running","Busy"]]);function Mf({label:e,list:t}){return u`<${Xe} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:l})=>l||je},{title:"Job",cell:({job:l,state:s})=>l?u`<div class="with-badge">
					<a class="row" href=${Lt(l)}>
						${l.name?u`<${an} name=${l.name} />`:`${l.id} of ${l.queue}`}
					</a>
					${l.attempt>1&&u`<${Ze} tone="warn">Attempt ${l.attempt}<//>`}
				</div>`:u`<span class="muted">${Th.get(s)??s}</span>`},{title:"For",style:"number w6",cell:({job:l})=>l&&jt(l.since)}]} rows=${t} id=${l=>`${l.pid} ${t.indexOf(l)}`} />`}function Eh({worker:e}){let t=u`${e.
name} ${e.stalled&&u`<${Ze} tone="bad">Stalled<//>`}`,n=Math.max(e.processes,e.list.length),o=rl(e)?` \xB7 ${Tf(e)} processes`:"";return u`<${K} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(l=>u`<a class="tag" href=${A("queue",{name:l})}>${l}</a>`)}
			${e.queues.length>12&&u`
				<span class="muted">and ${oe(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${Mf} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&u`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${tt} at=${e.last_error_at} />: ${Hn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var Tf=e=>rl(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,Ch=e=>rl(e)?e.current_processes:e.processes;function Ph({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.crashes},o=[...e.mode?[n]:[],...t.map(s=>({...s,name:`Pool ${s.name}`}))],l=[{title:"Pages and pools",cell:s=>s.name},{title:"Busy",style:"\
number w6",cell:s=>`${s.running} of ${Ch(s)}`},o.some(rl)&&{title:"Processes",style:"number w7 small",cell:Tf},{title:"Waiting",style:"number w6",cell:s=>I(s.queued)},{title:"Served",style:"number w8 \
small",cell:s=>I(s.done)},{title:"Failed",style:"number w6 small",cell:s=>I(s.failed)}];return o.length>0&&u`<${K}>
		<${Xe} label="Pages and pools" columns=${l} rows=${o}
			id=${s=>s.name} />
	<//>`}var Ah=new Map([["",[df,""]],["queues",[Ju,"queues"]],["queue",[Ku,"queues","name"]],["jobs",[ef,"jobs"]],["job",[ac,"jobs","queue","id"]],["names",[af,"names"]],["name",[cf,"names","name","queue"]],[
"batches",[Ya,"batches"]],["schedules",[wf,"schedules"]],["schedule",[yf,"schedules","name"]],["locks",[nf,"locks"]],["workers",[Sf,"workers"]],["channels",[Za,"channels"]],["cluster",[Xa,"cluster"]]]);
function Oh(){let e=La(),[t,n]=Y({}),o=ke(!1);async function l(){if(!o.current){o.current=!0;try{n({data:await xr()})}catch(s){let r=st(s);n(c=>({data:[401,403].includes(r.status)?void 0:c.data,problem:r})),
setTimeout(l,Ue)}o.current=!1}}return Ie(()=>{l(),lo.addEventListener("refused",l),addEventListener("storage",l)},[]),t.data?!os()||e.view==="sign-in"?u`<${vf} address=${e} onDone=${l} />`:u`<${Nh} address=${e} onSignOut=${l} />`:
u`<main class="alone" aria-busy=${!t.problem}><${ce} of=${t} /></main>`}function Nh({address:e,onSignOut:t}){let{view:n,params:o}=e,l=Q("overview",Ve),{data:s,problem:r}=l;Ie(()=>s&&Da(s.at),[s]),Ia(),
Rh();let[c,a,...f]=Ah.get(n)??[Dh,"none"],h=JSON.stringify([n,f.map(v=>o[v])]),g=Ha(e,h),p=s&&!r&&!s.nodes.leader&&n!==""&&n!=="cluster",_=s?u`<${Lh} key=${h}><${c} params=${o} overview=${s} /><//>`:u`<${ce} of=${l} />`;
return u`<button class="skip" onClick=${()=>g.current?.focus()}>Skip to the content</button>
		<${Ga} entry=${a} overview=${s} away=${!!r} onSignOut=${t} />
		<main ref=${g} tabindex="-1">
			<div role="alert">
				${s&&r&&u`<${_e} tone="bad">
					<b>${ye(r.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${p&&u`<${_e} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${_}
		</main>
		<${Va} />`}function Lh({children:e}){let[t]=Ca(n=>reportError(n));return t?u`<${_e} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Rh(){Nt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),ls(A("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Dh(){return u`<${de} title="Not found" />
		<${K}><${re} title="No view has this address">Begin at <a href=${A("")}>the overview</a>.<//><//>`}document.body.replaceChildren();ba(u`<${Oh} />`,document.body);
